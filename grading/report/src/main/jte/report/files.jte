@import gossipkit.grading.core.base.FileSelection
@import gossipkit.grading.report.text.FilesText

@param FileSelection files

<section class="card stack" aria-labelledby="files">
<h2 id="files">Files</h2>
<p>Graded: <strong class="quoted">${FilesText.graded(files)}</strong></p>
@for(String remark : files.remarks())
<p class="quoted">${remark}</p>
@endfor
@if(!files.passedOver().isEmpty())
<p>Passed over:</p>
<ul>
@for(var file : files.passedOver())
<li><span class="quoted">${file.file()}</span> <span class="soft quoted">- ${file.reason()}</span></li>
@endfor
@if(files.morePassedOver() > 0)
<li>${files.morePassedOver()} more</li>
@endif
</ul>
@endif
</section>
