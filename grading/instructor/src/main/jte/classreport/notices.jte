@import gossipkit.grading.gradebook.MarkSheet

@param MarkSheet marks

<section class="card stack" aria-labelledby="notices">
<h2 id="notices">Marks and notices</h2>
<p><strong id="learners">${marks.total()}</strong></p>
@if(marks.notices().isEmpty())
<p>There are no notices.</p>
@else
<p class="soft">Read these notices before you use the marks. To set a mark yourself, enter <code>name</code>, <code>mark</code> and <code>reason</code> in the table of <code>--adjust</code>, and run the batch again.</p>
@endif
@for(var group : marks.noticesByKind().entrySet())
<h3>${group.getKey().title()} (${group.getValue().size()})</h3>
<dl class="entries notices" data-kind="${group.getKey().name()}">
@for(var one : group.getValue())
<div><dt class="quoted">${one.whoText()}</dt><dd class="quoted">${one.notice().text()}@if(!one.notice().remedy().isEmpty()): <em>${one.notice().remedy()}</em>@endif</dd><dd class="marks number">
@if(one.mark().isPresent())
<p><span class="soft">mark given</span> ${one.markText()}</p>
@endif
@if(one.notice().otherMark().isPresent())
<p><span class="soft">other mark</span> ${one.otherMarkText()}</p>
@endif
</dd></div>
@endfor
</dl>
@endfor
</section>
