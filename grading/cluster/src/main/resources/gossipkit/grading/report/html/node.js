{
  const LOOKS = { ALIVE: "good", SUSPECT: "warn", DEAD: "bad", LEFT: "" };
  const EVENTS_MAX = 100;
  const part = id => document.getElementById(id);

  const element = (name, text, look) => {
    const made = document.createElement(name);
    made.textContent = text;
    if (look) made.className = look;
    return made;
  };

  const time = iso => new Date(iso).toLocaleTimeString([], { hour12: false });

  const row = (member, view) => {
    const row = document.createElement("tr");
    const name = element("td", "", "name");
    name.append(element("span", member.name, "quoted"));
    if (member.name === view.self) name.append(element("span", "this one", "badge"));
    if (member.name === view.leader) name.append(element("span", "leader", "badge"));
    const state = document.createElement("td");
    state.append(element("span", member.state, "badge " + LOOKS[member.state]));
    const tags = Object.entries(member.tags).map(([key, value]) => key + "=" + value).join(" ");
    row.append(name, state, element("td", member.incarnation, "number"), element("td", member.address, "mono"),
      element("td", tags, "quoted"), element("td", time(member.since), "number"));
    return row;
  };

  const show = (text, look) => {
    part("health").textContent = text;
    part("health").className = "badge " + look;
  };

  const refresh = async () => {
    try {
      const [membership, health] = await Promise.all(["/health/membership", "/health"].map(path => fetch(path)));
      const view = await membership.json();
      const { healthy, reasons } = await health.json();
      part("members").replaceChildren(...view.members.map(member => row(member, view)));
      part("summary").textContent = view.alive + " of " + view.members.length + " members are ALIVE";
      show(healthy ? "healthy" : reasons.join("; "), healthy ? "good" : "bad");
    } catch (gone) {
      show("this node does not answer", "bad");
    }
  };

  const events = new EventSource("/events");
  events.onmessage = message => {
    const event = JSON.parse(message.data);
    const line = document.createElement("li");
    line.append(element("time", time(event.at)), element("span", event.text, "quoted"));
    part("events").prepend(line);
    if (part("events").children.length > EVENTS_MAX) part("events").lastChild.remove();
    part("quiet").hidden = true;
    refresh();
  };
  refresh();
  setInterval(refresh, 2000);
}
