@import gossipkit.grading.report.html.Page

@param Page page

@template.layout(page = page, content = @`
<mutation-test-report-app title-postfix="Gossip Kit"></mutation-test-report-app>
`)
