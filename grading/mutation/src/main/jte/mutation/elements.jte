@import gossipkit.grading.core.lab.Labs
@import gossipkit.grading.mutation.report.ElementsPage
@import java.util.List

@param ElementsPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
@template.mutation.headline(reports = List.of(page.report()))
<p class="soft">The score below also counts the written mutants, and leaves out the excluded ones, which it calls ignored.</p>
</header>
<mutation-test-report-app title-postfix="${Labs.settings().terms().course().orElse("Gossip Kit")}"></mutation-test-report-app>
`)
