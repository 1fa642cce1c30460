<div class="filter">
<label>Name <input type="search" id="filter-name" autocomplete="off"></label>
<label>Result <select id="filter-result" autocomplete="off"><option value="">all</option></select></label>
<p class="soft" id="filter-count" role="status"></p>
</div>
