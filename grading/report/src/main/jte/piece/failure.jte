@import gossipkit.grading.core.result.CheckReport
@import gossipkit.grading.core.result.Message
@import java.util.List

@param CheckReport check
@param gg.jte.Content run = null

!{var rule = check.message().flatMap(Message::rule);}
<dl class="parts">
@for(var part : check.message().map(Message::parts).orElse(List.of()))
<div class="part ${part.label().equals("found") ? "found" : ""}"><dt>@if(rule.isPresent() && part.label().equals(Message.label(rule.get())))@template.piece.rule(rule = rule.get())@else${part.label()}@endif</dt><dd class="quoted ${part.text().contains("\n") ? "mono" : ""}">${part.text()}</dd></div>
@endfor
</dl>
${run}
@if(check.state().isPresent())
<dl class="parts">
!{var table = check.state().get();}
<div class="part"><dt>state</dt><dd class="state"><table>
<thead><tr><td></td>@for(var heading : table.headings())<th scope="col" class="quoted">${heading}</th>@endfor<td></td></tr></thead>
<tbody>
@for(var entry : table.entries())
<tr class="${entry.differs() ? "differs" : ""}"><th scope="row" class="quoted">${entry.name()}</th>@for(var cell : entry.cells())<td class="quoted">${cell}</td>@endfor<td class="soft quoted">${entry.note()}</td></tr>
@endfor
</tbody>
</table>
@if(!table.more().isEmpty())
<p class="soft">${table.more()}</p>
@endif
</dd></div>
</dl>
@endif
