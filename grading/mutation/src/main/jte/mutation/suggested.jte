@import gossipkit.grading.core.base.Harmless
@import gossipkit.grading.core.lab.Lab
@import gossipkit.grading.mutation.SuggestedTests

@param SuggestedTests suggested
@param Lab lab

!{var found = suggested.found();}
<section class="card stack" id="suggested">
<h2>Suggested tests</h2>
<dl class="facts">
@for(var fact : suggested.summary().entrySet())
<dt>${fact.getKey()}</dt><dd>${fact.getValue()}</dd>
@endfor
</dl>
@if(found.tests().isEmpty())
<p>The search found no test to add. That does not prove that none is missing.</p>
@else
<p><strong>No mark has changed.</strong> Each test expects what the reference does, which your exercise may leave unspecified. Each adds a mutant or a submission that the tests before it miss. Output is compared and shown without blanks at the ends of lines, and without the white space or case that your tests seem to ignore. The tests are in:</p>
<ul>
@for(String path : found.files().keySet())
<li><a class="mono" href="${SuggestedTests.FOLDER}/${path}">${SuggestedTests.FOLDER}/${path}</a>, for the task <span class="mono">${found.tasks().get(path)}</span></li>
@endfor
</ul>
<p>Copy the tests that you agree with into the lab, and grade again:</p>
<ul>
<li><strong>Hidden:</strong> put each file into <span class="mono">checks/${lab.id()}</span> in your course, and write <code>${"@"}gossipkit.tests.Checks("${found.tasks().get(found.tasks().firstKey())}")</code> above the class, with that file's task.</li>
<li><strong>Visible:</strong> add them to a test class of your project, run <code>kit lab import ${lab.id()} --update</code> with your <code>--course</code>, and raise their weights from 0 in <span class="mono">lab.yaml</span>.@if(lab.project().hasHiddenTests()) Their inputs may come from your hidden tests.@endif</li>
</ul>
@endif
@for(int index = 0; index < found.tests().size(); index++)
@template.mutation.suggestion(suggested = suggested, test = found.tests().get(index), id = "suggested-" + (index + 1), title = "Test " + (index + 1))
@endfor
@if(!found.simpler().isEmpty())
@template.piece.fold(id = "simpler", summary = @`
<span>Simpler inputs for some of these submissions: ${found.simpler().size()}, not in the files</span>
`, content = @`
@for(int index = 0; index < found.simpler().size(); index++)
@template.mutation.suggestion(suggested = suggested, test = found.simpler().get(index), id = "simpler-" + (index + 1), title = "Input " + (index + 1))
@endfor
`)
@endif
@if(!found.untested().isEmpty())
<h3>Methods for which nothing, or not everything, could be generated</h3>
<ul id="untested">
@for(var method : found.untested().entrySet())
<li><span class="mono">${method.getKey()}</span>: ${method.getValue()}</li>
@endfor
</ul>
@endif
@if(!found.unexpected().isEmpty())
<h3>Exceptions that none of your tests expects</h3>
<p>The search dropped the inputs on which the reference throws these. If your exercise demands one, write one test for it: the next search then tries such inputs too.</p>
<ul id="unexpected">
@for(String exception : found.unexpected())
<li><span class="mono">${exception}</span></li>
@endfor
</ul>
@endif
@if(!found.incomplete().isEmpty())
<h3>Submissions that were compared only in part</h3>
<ul id="incomplete">
@for(var one : found.incomplete().entrySet())
<li><span class="mono">${Harmless.line(one.getKey(), Harmless.CHARS_MAX)}</span>: ${one.getValue()}</li>
@endfor
</ul>
@endif
</section>
