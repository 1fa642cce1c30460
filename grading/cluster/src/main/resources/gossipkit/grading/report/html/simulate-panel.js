
// The words beside the ring. Names come from a submission: they are set as text, never as markup.

function element(tag, { text, className, children = [], ...rest } = {}) {
  const made = Object.assign(document.createElement(tag), rest);
  if (className) made.className = className;
  if (text !== undefined) made.textContent = text;
  made.append(...children);
  return made;
}

// A longer list of names says no more than their number.
const NAMES_CHARS_MAX = 100;

class Panel {
  constructor(run) {
    this.run = run;
    this.title = document.getElementById("view-title");
    this.body = document.getElementById("view");
    this.shown = "";
  }

  // Only what is new is set, so that a reader is not told the same again.
  show(cluster, from) {
    const rows = this.rows(cluster, from);
    const key = JSON.stringify([from, rows]);
    if (key === this.shown) return;
    this.shown = key;
    this.title.textContent = this.titleOf(from);
    this.body.replaceChildren(element("dl", { className: "counts", children: rows.flatMap(rowOf) }));
  }

  titleOf(from) {
    if (from === NOBODY) return "The whole cluster";
    return hasViews(this.run.picture) ? `What ${this.run.names[from]} believes` : this.run.names[from];
  }

  rows(cluster, from) {
    return from === NOBODY ? this.wholeRows(cluster) : [...this.linkRows(cluster, from), ...tallyRows(cluster, from), this.ownRow(cluster, from)];
  }

  // Those that all begin with come last; the members of the largest group need no names.
  wholeRows(cluster) {
    const looks = this.run.picture.members;
    const members = this.groups(looks.length, (member) => cluster.look[member]);
    const largest = Math.max(...members.map((group) => group.length));
    return inOrder(looks)
      .filter((look) => members[look].length || look === 1)
      .map((look) => this.row(looks[look], members[look], members[look].length < largest));
  }

  linkRows(cluster, from) {
    const looks = this.run.picture.links;
    const members = this.groups(looks.length, (member) => (member === from ? -1 : cluster.of(from, member)));
    const rows = inOrder(looks)
      .filter((link) => link > 0 || hasViews(this.run.picture))
      .map((link) => this.row(looks[link], members[link], looks[link].sign !== "DISC" || isLine(looks[link])));
    return [...rows, ...(this.run.picture.judgements.length ? this.judgedRows(cluster, from) : [])];
  }

  judgedRows(cluster, from) {
    return Object.entries(JUDGEMENT_SIGNS).map(([judgement, { character, word }]) => {
      const members = [...this.run.names.keys()].filter((member) => member !== from && cluster.judge(from, member) === judgement);
      return { sign: ["", character], label: word, count: members.length, names: namesOf(this.run.names, members) };
    });
  }

  ownRow(cluster, member) {
    const names = hasViews(this.run.picture) ? this.heldBy(cluster, member) : "";
    return { sign: ["", ""], label: "itself", count: cluster.lookOf(member).word, names };
  }

  heldBy(cluster, member) {
    const counts = this.run.picture.links
      .map(({ word }, link) => ({ word, holders: link ? cluster.holders(member, link) : 0 }))
      .filter(({ holders }) => holders);
    return "believed " + (counts.map(({ word, holders }) => `${word} by ${holders}`).join(", ") || "by nobody");
  }

  groups(count, numberOf) {
    const groups = Array.from({ length: count }, () => []);
    this.run.names.forEach((name, i) => groups[numberOf(i)]?.push(i));
    return groups;
  }

  row(look, members, named) {
    const names = named ? namesOf(this.run.names, members) : "";
    return { sign: signOf(look), label: look.word, count: members.length, names: names.length > NAMES_CHARS_MAX ? "" : names };
  }
}

// What all begin with comes last.
const inOrder = (looks) => [...looks.keys()].slice(1).concat(looks.length ? [0] : []);

function legend(id, looks) {
  byId(id).replaceChildren(
    ...looks.map(({ sign, text }) => element("li", { children: [signElement(sign), " " + text] })),
  );
}

// A sign is a colour with a character, or a sample of a line.
const signOf = (look) => (isLine(look) ? sampleOf(look) : [colourOf(look), characterOf(look)]);
const signElement = (sign) => (Array.isArray(sign) ? element("b", { className: sign[0], text: sign[1] }) : sign);

function showLegends({ members, links, messages, judgements }, tallies) {
  const entryOf = (look) => ({ sign: signOf(look), text: look.word });
  const arcs = links.filter((look) => look.drawn === "ARC");
  const lines = links.filter((look, link) => link > 0 && isLine(look));
  legend("legend-members", [
    ...inOrder(members).map((look) => entryOf(members[look])),
    ...arcs.map((look) => ({ sign: arcSampleOf(look), text: `how many believe it ${look.word}` })),
    ...lines.map(entryOf),
    ...tallies.map((tally) => ({ sign: arcSampleOf(tally), text: tally.word })),
  ]);
  legend("legend-view", [
    ...inOrder(links).map((link) => entryOf(links[link])),
    ...(judgements.length ? Object.values(JUDGEMENT_SIGNS) : []).map(({ character, word }) => ({ sign: ["", character], text: word })),
  ]);
  legend("legend-messages", [
    ...messages.map((look) => ({ sign: sampleOf(look), text: look.kinds.join(", ") })),
    { sign: ["lost", "×"], text: "lost" },
    { sign: ["cut", "◔"], text: "partition" },
  ]);
  byId("legend-messages").lastChild.id = "cut-off";
}

function rowOf({ sign, label, count, names }) {
  return [
    element("dt", { children: [signElement(sign), " " + label] }),
    element("dd", { children: [element("strong", { className: "number", text: count }), " ", element("span", { className: "quoted soft", text: names })] }),
  ];
}

function showNow(list, { at, lines }, time) {
  const head = time === at ? seconds(at) : `${seconds(at)}, the last before now`;
  const items = lines.length ? [head, ...lines] : ["nothing yet"];
  if (list.dataset.shown === items.join("\n")) return;
  list.dataset.shown = items.join("\n");
  list.replaceChildren(...items.map((text, i) => element("li", { text, className: i ? "quoted" : "eyebrow" })));
}
