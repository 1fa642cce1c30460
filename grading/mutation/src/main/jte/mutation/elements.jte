@import gossipkit.grading.core.lab.Labs
@import gossipkit.grading.mutation.report.ElementsPage
@import java.util.List

@param ElementsPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
@template.mutation.headline(reports = List.of(page.report()))
@if(page.report().matrix().hasScore())
<p class="soft">The score below also counts the written mutants, and leaves out the excluded ones, which it calls ignored.</p>
@endif
</header>
<mutation-test-report-app title-postfix="${Labs.settings().terms().course().orElse("Gossip Kit")}"></mutation-test-report-app>
`)
