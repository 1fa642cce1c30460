@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.gradebook.export.MarkSheet.Upload

@param Upload upload
@param boolean ofCode

<section class="card stack" aria-labelledby="files">
<h2 id="files">The files beside this page</h2>
<h3>To use</h3>
<dl class="entries">
@if(upload == Upload.MOODLE)
<div><dt>moodle/</dt><dd>What to upload to Moodle: first marks.csv, with the changed rows, then any reports in feedback.zip.</dd></div>
@elseif(upload == Upload.CANVAS)
<div><dt>canvas/marks.csv</dt><dd>The file to import into Canvas, with the changed rows.</dd></div>
@elseif(upload == Upload.GRADEBOOK)
<div><dt>gradebook.csv</dt><dd>The file to import into your platform.</dd></div>
@endif
<div><dt>final.csv</dt><dd>Each learner's final mark, how it was calculated, and the notices.</dd></div>
<div><dt>reports/</dt><dd>The reports for your learners, in a folder for each submission.</dd></div>
</dl>
<h3>For spreadsheets and scripts</h3>
<dl class="entries">
<div><dt>grades.csv</dt><dd>Each submission's score, before lateness and adjustments.</dd></div>
@if(ofCode)
<div><dt>class.md, class.json</dt><dd>This report as Markdown and as JSON.</dd></div>
<div><dt>scores.csv, histogram.csv</dt><dd>Statistics of the scores, and their distribution.</dd></div>
<div><dt>verdicts.csv</dt><dd>How many submissions were graded, and why the others were not.</dd></div>
<div><dt>items.csv, rules.csv</dt><dd>How the cohort did at each task and each rule.</dd></div>
<div><dt>mutants.csv</dt><dd>${CohortPhrases.MUTANTS} as submissions.</dd></div>
<div><dt>similar.csv</dt><dd>The submissions with similar sources.</dd></div>
<div><dt>submissions.csv, times.csv</dt><dd>Each submission's failed checks, and how long its grading took.</dd></div>
@else
<div><dt>found.csv</dt><dd>How many submissions found each mutant.</dd></div>
@endif
</dl>
<h3>Records, written when needed: keep them, and do not share them</h3>
<dl class="entries">
<div><dt>terms/</dt><dd>The options and tables that the next run reuses.</dd></div>
<div><dt>marks.json, exports.json, hand-ins.csv</dt><dd>The marks, exports and hand-in times that the next run compares with.</dd></div>
<div><dt>.gossipkit.sha256</dt><dd>The checksums that show which files you have edited.</dd></div>
<div><dt>replaced/</dt><dd>The edited files that later runs have replaced.</dd></div>
<div><dt>returns/, returns.json</dt><dd>After collect: the reports that kit return pushes, and where.</dd></div>
<div><dt>kept/</dt><dd>The cached grades.</dd></div>
<div><dt>private/</dt><dd>With a hidden seed: the cached grades, and complete reports with replay commands.</dd></div>
<div><dt>earlier-reports/</dt><dd>The reports of submissions that are gone.</dd></div>
<div><dt>results-format.json</dt><dd>The number of this folder's format.</dd></div>
<div><dt>batch.lock</dt><dd>Keeps a second batch out while one runs.</dd></div>
</dl>
</section>
