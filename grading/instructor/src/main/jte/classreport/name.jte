@param String name
@param String link
@if(link == null)${name}@else<a href="${link}">${name}</a>@endif