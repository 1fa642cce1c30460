@import gg.jte.support.ForSupport
@import gossipkit.grading.report.html.ItemView

@param ItemView view

@template.piece.fold(id = view.anchor(), open = view.open(), summary = @`
<span class="item">
<span class="name"><span class="soft number task">${view.item().item().task()}</span> ${view.item().item().id()} <span class="soft">${view.item().item().category()}</span></span>
@template.piece.bar(part = view.item().points().tenths(), whole = view.tenthsMax(), tone = view.tone())
<span class="number"><strong data-item="${view.item().item().id()}">${view.item().points().toString()}</strong> <span class="soft">of ${view.item().item().points()}</span></span>
<span class="remark ${view.tone().css()}">${view.remark()}</span>
</span>
`, content = @`
@for(var failure : ForSupport.of(view.item().writtenFailures()))
@if(view.isShownAbove(failure.get()))
<p class="above"><a href="#${failure.get().id()}">${failure.get().inWords()}</a> <span class="soft">is shown above</span></p>
@else
@template.report.check(check = failure.get(), page = view.page(), open = failure.isFirst() && !view.open())
@endif
@endfor
@if(!view.item().writtenAdvice().isEmpty())
<p class="above soft">Advice: these failures cost no points.</p>
@endif
@for(var advice : view.item().writtenAdvice())
@template.report.check(check = advice, page = view.page(), open = false)
@endfor
@template.report.names(heading = "Not written yet", names = view.unwritten())
@template.report.names(heading = "Passed", names = view.passed())
`)
