@import gossipkit.grading.core.result.CheckReport
@import gossipkit.grading.report.text.ReplayCommands

@param ReplayCommands commands
@param CheckReport check

@if(commands.forReader(check).isPresent())
<div><p class="eyebrow">Run it again@if(commands.ofInstructor().isPresent()) in your handout@endif</p>
@template.piece.command(line = commands.forReader(check).get())
</div>
@endif
@if(commands.forInstructor(check).isPresent())
<div><p class="eyebrow">Or as the instructor</p>
@template.piece.command(line = commands.forInstructor(check).get())
</div>
@endif
