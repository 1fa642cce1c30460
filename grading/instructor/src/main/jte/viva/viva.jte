@import gossipkit.grading.instructor.exam.Question
@import gossipkit.grading.instructor.exam.Viva

@param Viva viva

@template.layout(page = viva.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit · viva <span id="code">${viva.code()}</span></p>
<h1><span class="quoted">${viva.name()}</span></h1>
@template.piece.course()
</header>
<main class="stack">
<p>${Viva.TASK}</p>
@for(int number = 1; number <= viva.questions().size(); number++)
!{Question question = viva.questions().get(number - 1);}
<section class="card stack question" aria-labelledby="question${number}">
<h2 id="question${number}">Question ${number}</h2>
<pre class="quoted" tabindex="0" role="group" aria-label="The run of question ${number}">${question.situation().text()}</pre>
<fieldset><legend>${question.text()}</legend>
@for(var answer : question.answers())
<label><input type="radio" name="what${number}" value="${question.letter(answer)}"><strong>${question.letter(answer)}</strong><span class="quoted">${answer.text()}</span></label>
@endfor
</fieldset>
<fieldset><legend>${Question.WHERE}</legend>
@for(var line : question.lines())
<label><input type="radio" name="where${number}" value="${question.letter(line)}"><strong>${question.letter(line)}</strong><span class="quoted mono">${line.place()}</span></label>
@endfor
</fieldset>
</section>
@endfor
</main>
<footer class="page-foot">
<p class="card"><span id="answered" role="status"></span> <a id="save" download="answers.txt">Save answers.txt</a>, and hand it in.</p>
</footer>
`)
