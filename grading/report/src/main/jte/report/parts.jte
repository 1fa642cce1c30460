@import gossipkit.grading.core.result.Message
@import java.util.List
@import java.util.Optional

@param Optional<Message> message

<dl class="parts">
@for(var part : message.map(Message::parts).orElse(List.of()))
<div class="part ${part.label().equals("found") ? "found" : ""}"><dt>${part.label()}</dt><dd class="quoted ${part.text().contains("\n") ? "mono" : ""}">${part.text()}</dd></div>
@endfor
</dl>
