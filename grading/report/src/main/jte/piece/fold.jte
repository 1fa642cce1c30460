@import gg.jte.Content

@param String id
@param boolean open = false
@param Content summary
@param Content content

<details id="${id}" class="fold" open="${open}">
<summary>${summary}</summary>
<div class="folded">
${content}
</div>
</details>
