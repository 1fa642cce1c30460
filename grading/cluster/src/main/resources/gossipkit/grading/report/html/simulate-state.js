
// The cluster at a time: what each member is, and how it stands to each other. To go to another time it does, or undoes,
// only what lies between. What the numbers mean, the picture of the lab says; 0 is what all begin with.

class Cluster {
  constructor(run) {
    this.run = run;
    this.size = run.size;
    this.picture = run.picture;
    this.kinds = Math.max(1, this.picture.links.length);
    this.look = new Uint8Array(run.size);
    this.link = new Uint8Array(run.size * run.size);
    // For each member and kind of link: how many of those that take part stand to it like that.
    this.held = new Int32Array(run.size * this.kinds);
    // The same two for the links that were wrong when they were made. All others are 0 here.
    this.mistake = new Uint8Array(run.size * run.size);
    this.mistakesHeld = new Int32Array(run.size * this.kinds);
    this.mistakesDone = 0;
    this.takingPart = 0;
    // Links that are drawn as lines.
    this.lines = new Set();
    this.looksDone = 0;
    this.linksDone = 0;
    // For each member and tally.
    this.counts = new Uint16Array(run.size * run.tallies.length);
    this.countsDone = 0;
    if (!this.picture.members[0].up) return;
    this.takingPart = run.size;
    for (let member = 0; member < run.size; member++) this.held[member * this.kinds] = run.size;
  }

  moveTo(time) {
    this.looksDone = this.walk(this.run.looks, this.looksDone, time, this.setLook);
    this.linksDone = this.walk(this.run.links, this.linksDone, time, this.setLink);
    this.mistakesDone = this.walk(this.run.mistakes, this.mistakesDone, time, (cell, link) => this.change(this.mistake, this.mistakesHeld, cell, link));
    this.countsDone = this.walk(this.run.counts, this.countsDone, time, (cell, count) => (this.counts[cell] = count));
  }

  // Those that are not 0, each with its count.
  talliesOf(member) {
    const { tallies } = this.run;
    return tallies.map((tally, i) => ({ ...tally, count: this.counts[member * tallies.length + i] })).filter(({ count }) => count);
  }

  walk(log, done, time, set) {
    for (; done < log.at.length && log.at[done] <= time; done++) set.call(this, log.cells[done], log.after[done]);
    for (; done > 0 && log.at[done - 1] > time; done--) set.call(this, log.cells[done - 1], log.before[done - 1]);
    return done;
  }

  takesPart(member) {
    return this.lookOf(member).up;
  }

  lookOf(member) {
    return this.picture.members[this.look[member]];
  }

  setLook(member, look) {
    const difference = this.picture.members[look].up - this.takesPart(member);
    this.look[member] = look;
    this.takingPart += difference;
    if (difference === 0) return;
    for (let other = 0; other < this.size; other++) {
      this.held[other * this.kinds + this.of(member, other)] += difference;
      this.mistakesHeld[other * this.kinds + this.mistake[member * this.size + other]] += difference;
    }
  }

  change(links, held, cell, link) {
    if (this.takesPart(Math.floor(cell / this.size))) {
      const counts = (cell % this.size) * this.kinds;
      held[counts + links[cell]]--;
      held[counts + link]++;
    }
    links[cell] = link;
  }

  setLink(cell, link) {
    this.change(this.link, this.held, cell, link);
    if (link > 0 && isLine(this.picture.links[link])) this.lines.add(cell);
    else this.lines.delete(cell);
  }

  // How one member stands to another.
  of(observer, other) {
    return this.link[observer * this.size + other];
  }

  // RIGHT, OUT_OF_DATE or WRONG. To believe a crashed member dead does not become a mistake when that one restarts.
  judge(observer, member) {
    const judgement = this.judgeLink(member, this.of(observer, member));
    return judgement === "WRONG" && !this.mistake[observer * this.size + member] ? "OUT_OF_DATE" : judgement;
  }

  // How it would be judged to make that link to a member now.
  judgeLink(member, link) {
    return this.picture.judgements[this.look[member]]?.[link] ?? "RIGHT";
  }

  // How many of those that take part stand like that to a member. To itself, nobody stands in any way.
  holders(member, link) {
    const itself = link === 0 && this.takesPart(member) ? 1 : 0;
    return this.held[member * this.kinds + link] - itself;
  }

  // What a curve shows now.
  count({ counted, look }) {
    let sum = 0;
    for (let member = 0; member < this.size; member++) {
      if (counted === "MEMBERS") sum += this.look[member] === look;
      else if (counted === "LINKS") sum += this.holders(member, look);
      else if (this.judgeLink(member, look) === "WRONG") sum += this.mistakesHeld[member * this.kinds + look];
    }
    return sum;
  }

  // How much is as it should be, and of how much: links where some can be wrong, else members that know.
  informed() {
    const { judgements, links } = this.picture;
    let good = 0;
    let whole = 0;
    for (let member = 0; member < this.size; member++) {
      if (judgements.length === 0) {
        good += this.takesPart(member) && this.lookOf(member).informed;
        whole += this.takesPart(member);
      } else if (judgements[this.look[member]].some((judgement) => judgement !== "RIGHT")) {
        const others = this.takingPart - this.takesPart(member);
        const notRight = links.reduce((sum, unused, link) => sum + (this.judgeLink(member, link) === "RIGHT" ? 0 : this.holders(member, link)), 0);
        good += others - notRight;
        whole += others;
      }
    }
    return { good, whole };
  }

  partitions(time) {
    const cuts = this.run.partitions;
    let now = [];
    for (const cut of cuts) if (cut.at <= time) now = cut.sides;
    return now;
  }
}
