
// What happens, in words.

const LINES_MAX = 30;
const CLAIMS_SHOWN = 6;
const SENDERS_SHOWN = 4;

const seconds = (time) => (Math.floor(time) / 1000).toFixed(3) + " s";

// Where in a column a time stands.
function placesOf(column, time) {
  const end = countUntil(column, time);
  let first = end;
  while (first > 0 && column[first - 1] === time) first--;
  return Array.from({ length: end - first }, (unused, i) => first + i);
}

class Telling {
  constructor(run) {
    this.run = run;
    this.columns = eventColumns(run);
  }

  // The last instant at which something happened, and what.
  last(time) {
    const at = lastTime(this.columns, time);
    return at === -Infinity ? { at: 0, lines: [] } : { at, lines: this.at(at) };
  }

  at(time) {
    const { messages, marks, markTimes } = this.run;
    const over = placesOf(messages.fateTimes, time).map((i) => messages.fateOrder[i]);
    // As a member does it: it takes a message, changes what it holds, and sends.
    const lines = [
      ...placesOf(markTimes, time).map((i) => marks[i].text),
      ...this.looks(time),
      ...over.filter((i) => messages.fate[i] === ARRIVED).map((i) => this.fate(i)),
      ...this.links(time),
      ...this.sends(time),
      ...over.filter((i) => messages.fate[i] > UNDER_WAY).map((i) => this.fate(i)),
    ];
    const more = lines.length - LINES_MAX;
    return more <= 1 ? lines : [...lines.slice(0, LINES_MAX), `and ${more} more at this time`];
  }

  name(member) {
    return member === NOBODY ? "an unknown address" : this.run.names[member];
  }

  // Members that become the same share a line.
  looks(time) {
    const { at, cells, after } = this.run.looks;
    const groups = new Map();
    for (const i of placesOf(at, time)) put(groups, after[i], cells[i]);
    return [...groups].map(([look, members]) => `${this.names(members)}: ${this.run.picture.members[look].word}`);
  }

  names(members) {
    return namesOf(this.run.names, [...new Set(members)].sort((one, other) => one - other));
  }

  // Where one member stands anew to several, it is one line.
  links(time) {
    const { at, cells, after } = this.run.links;
    const groups = new Map();
    for (const i of placesOf(at, time)) {
      if (after[i] === 0) continue;
      const key = `${this.name(Math.floor(cells[i] / this.run.size))} ${this.run.picture.links[after[i]].verb} `;
      put(groups, key, cells[i] % this.run.size);
    }
    return [...groups].map(([key, members]) => key + this.names(members));
  }

  // Many members that send the same kind of message to one receiver, as all joiners do, share a line.
  sends(time) {
    const { sentAt, labels, label, from, to } = this.run.messages;
    const groups = new Map();
    for (const i of placesOf(sentAt, time)) put(groups, `${labels[label[i]]} to ${this.name(to[i])}`, i);
    return [...groups].flatMap(([what, all]) => {
      const senders = all.map((i) => from[i]);
      return new Set(senders).size > SENDERS_SHOWN ? `${this.names(senders)} send ${what}` : all.map((i) => this.sent(i));
    });
  }

  sent(i) {
    const { messages } = this.run;
    return `${this.name(messages.from[i])} sends ${messages.labels[messages.label[i]]} to ${this.name(messages.to[i])}${this.claims(i)}`;
  }

  fate(i) {
    const { messages } = this.run;
    const message = messages.labels[messages.label[i]];
    const from = this.name(messages.from[i]);
    const to = this.name(messages.to[i]);
    if (messages.fate[i] === ARRIVED) return `${message} of ${from} arrives at ${to}`;
    return `${message} from ${from} to ${to} is lost: ${messages.fates[messages.fate[i]]}`;
  }

  claims(i) {
    const { claimsAt, claims, claimTexts } = this.run.messages;
    if (!claimsAt || claimsAt[i] === claimsAt[i + 1]) return "";
    const all = claims.subarray(claimsAt[i], claimsAt[i + 1]);
    const shown = Array.from(all.subarray(0, CLAIMS_SHOWN), (claim) => claimTexts[claim]).join(", ");
    return ": " + shown + (all.length > CLAIMS_SHOWN ? `, and ${all.length - CLAIMS_SHOWN} more` : "");
  }
}
