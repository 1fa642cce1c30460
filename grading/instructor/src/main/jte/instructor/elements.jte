@import gossipkit.grading.core.lab.Labs
@import gossipkit.grading.report.html.Page

@param Page page

@template.layout(page = page, content = @`
<mutation-test-report-app title-postfix="${Labs.settings().terms().course().orElse("Gossip Kit")}"></mutation-test-report-app>
`)
