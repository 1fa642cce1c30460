@import gg.jte.Content
@import gossipkit.grading.report.html.Page

@param Page page
@param Content content

<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${page.policy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${page.title()}</title>
<style>$unsafe{page.style()}</style>
</head>
<body>
${content}
<script>$unsafe{page.script()}</script>
</body>
</html>
