@import gossipkit.grading.gradebook.export.MarkSheet
@import java.util.Map

@param MarkSheet marks
@param Map<String, String> links
<%-- Many notices are folded, since the table of learners has them too. --%>
!{boolean few = marks.notices().size() <= 4;}

<section class="card stack" aria-labelledby="notices">
<h2 id="notices">Notices</h2>
@if(marks.notices().isEmpty())
<p>There are no notices.</p>
@else
<p class="soft">Read these notices before you use the marks. Enter your decisions in the table of <code>--adjust</code>, and run the batch again. The rules are in <code>RULES.md</code> of the kit's manual.</p>
@endif
@for(var group : marks.noticesByKind().entrySet())
@template.piece.fold(id = "notices-" + group.getKey().name(), open = few, summary = @`<h3>${group.getKey().title()} (${group.getValue().size()})</h3>`, content = @`
<dl class="entries notices" data-kind="${group.getKey().name()}">
@for(var one : group.getValue())
!{var linked = one.submissions().stream().filter(links::containsKey).toList();}
<div><dt class="quoted">@template.classreport.name(name = one.whoText(), link = linked.size() == 1 ? links.get(linked.get(0)) : null)@if(linked.size() > 1)@for(var name : linked)<p class="file"><a href="${links.get(name)}">${name}</a></p>@endfor@endif</dt><dd class="quoted">${one.notice().text()}@if(!one.notice().remedy().isEmpty()): <em>${one.notice().remedy()}</em>@endif <span class="soft">(${one.notice().rule().citation()})</span></dd><dd class="marks number">
@if(one.mark().isPresent())
<p><span class="soft">mark given</span> ${one.markText()}</p>
@endif
@if(one.notice().otherMark().isPresent())
<p><span class="soft">other mark</span> ${one.otherMarkText()}</p>
@endif
</dd></div>
@endfor
</dl>
`)
@endfor
</section>
