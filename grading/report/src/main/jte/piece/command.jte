@param String line

<div class="command"><pre tabindex="0" role="group" aria-label="Command"><code>${line}</code></pre><button type="button" data-copy>Copy</button></div>
