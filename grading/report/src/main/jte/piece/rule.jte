@import gossipkit.grading.core.lab.Rule

@param Rule rule

<details class="rule"><summary>rule ${rule.id()}</summary><p>${rule.sentence()}</p></details>
