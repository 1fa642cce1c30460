@param String line
@param String label = "Command"

<div class="command"><pre tabindex="0" role="group" aria-label="${label}"><code>${line}</code></pre><button type="button" data-copy>Copy</button></div>
