
// A ring for each site. Only a page with sites has this script, which replaces the single ring and its curves.

const MIDDLE = { x: 0, y: 0 };

// Each site gets a disc, as large as they can be. They stand on an ellipse, which leaves the middle to the messages.
function discsOf(count, width, height) {
  const at = (reach, start) =>
    Array.from({ length: count }, (unused, i) => {
      const angle = start + (FULL * i) / count;
      return { x: (width / 2 - reach) * Math.cos(angle), y: (height / 2 - reach) * Math.sin(angle) };
    });
  for (let reach = Math.min(width, height) / 2; ; reach -= 2) {
    for (const start of [Math.PI, TOP, Math.PI + Math.PI / count]) {
      const centres = at(reach, start);
      const apart = centres.every((a, i) => centres.slice(i + 1).every((b) => Math.hypot(a.x - b.x, a.y - b.y) >= 2 * reach));
      if (apart || reach <= 2) return { reach, centres };
    }
  }
}

// A curve within a site bends towards the centre of that site, and one between sites towards the middle of the page.
const centreOf = (a, b) => (a.centre === b.centre ? a.centre : MIDDLE);
const seenFrom = (centre, { x, y }) => ({ x: x - centre.x, y: y - centre.y });

const bendAroundOrigin = bendOf;
bendOf = (a, b) => {
  const centre = centreOf(a, b);
  const { x, y } = bendAroundOrigin(seenFrom(centre, a), seenFrom(centre, b));
  return { x: x + centre.x, y: y + centre.y };
};

// The rings are too small for words inside them. The panel still has the numbers.
writeTallies = () => {};

Ring = class extends Ring {
  constructor(canvas, run) {
    super(canvas, run);
    if (!run.sites[0].bridges.length) return;
    byId("legend-messages").prepend(element("li", { children: [element("b", { className: "help", text: "□" }), " bridge"] }));
  }

  resize() {
    this.labels = this.run.names.map((name, i) => String(i + 1));
    super.resize();
    const { sites, names } = this.run;
    const { reach, centres } = discsOf(sites.length, this.width, this.height);
    const largest = Math.max(...sites.map((site) => site.members.length));
    this.letter = Math.max(10, Math.min(this.letter, reach / 9));
    this.dot = Math.max(3, Math.min(reach / 14, (reach * 1.4) / largest));
    this.labelDistance = LABEL_DISTANCE + talliesWidth(this);
    const withLabels = reach - this.dot - this.labelDistance - LETTER_WIDTH * this.letter * this.letters;
    // Where numbers would take more room than the ring, only the chosen member has one.
    this.numbered = withLabels >= reach / 2;
    this.radius = this.numbered ? withLabels : Math.max(10, reach - this.dot - 8);
    this.sites = sites.map(({ name, members, bridges }, i) => {
      const centre = centres[i];
      // The first two members face the other sites: they are the bridges, if there are any.
      const start = Math.atan2(-centre.y, -centre.x) - (members.length > 1 ? Math.PI / members.length : 0);
      return { name, centre, start, first: names.indexOf(members[0]), size: members.length, bridges: bridges.map((bridge) => names.indexOf(bridge)) };
    });
    this.siteOf = this.sites.flatMap((site) => Array(site.size).fill(site));
    this.places = names.map((name, i) => this.placeAt(i, this.radius));
  }

  // The single ring asks for places before there are sites.
  angle(member) {
    const site = this.siteOf?.[member];
    return site ? site.start + (FULL * (member - site.first)) / site.size : 0;
  }

  placeAt(member, radius) {
    const { x, y } = super.placeAt(member, radius);
    const centre = this.siteOf?.[member].centre ?? MIDDLE;
    return { x: x + centre.x, y: y + centre.y, centre };
  }

  memberAt(x, y) {
    const distances = this.places.map((place) => Math.hypot(x - this.width / 2 - place.x, y - this.height / 2 - place.y));
    const nearest = Math.min(...distances);
    return nearest > Math.max(24, this.dot + LABEL_DISTANCE) ? NOBODY : distances.indexOf(nearest);
  }

  // Behind everything else: the rings themselves, and on each the slices of one side of each partition.
  drawPartitions(sides) {
    const { pen } = this;
    for (const { centre, first, size } of this.sites) {
      circle(pen, centre.x, centre.y, this.radius);
      pen.lineWidth = 1.5;
      pen.strokeStyle = colours.line;
      pen.stroke();
      const here = sides.map((side) => side.filter((member) => member >= first && member < first + size));
      this.around(centre, super.drawPartitions, { run: { size } }, here.filter((side) => side.length < size));
      if (here.some((side) => side.length === size)) this.drawCutOff(centre);
    }
  }

  drawCutOff({ x, y }) {
    const { pen } = this;
    pen.save();
    circle(pen, x, y, this.radius + this.dot + 7);
    pen.fillStyle = pen.strokeStyle = colours.cut;
    pen.setLineDash([6, 5]);
    pen.stroke();
    pen.globalAlpha = 0.1;
    pen.fill();
    pen.restore();
  }

  drawLines(cluster, from) {
    const all = [...this.linesOf(cluster, from)].filter(([, group]) => group.length <= LINKS_MAX);
    for (const centre of [MIDDLE, ...this.sites.map((site) => site.centre)]) {
      const isHere = ([one, other]) => centreOf(this.places[one], this.places[other]) === centre;
      const linesOf = () => all.map(([key, group]) => [key, group.filter(isHere)]);
      this.around(centre, super.drawLines, { linesOf, places: this.places.map((place) => seenFrom(centre, place)) }, cluster, from);
    }
  }

  // Draws as the single ring does, but around that centre, and with some of its fields replaced.
  around(centre, draw, fields, ...values) {
    this.pen.save();
    this.pen.translate(centre.x, centre.y);
    draw.apply(Object.assign(Object.create(this), fields), values);
    this.pen.restore();
  }

  drawLabels(from) {
    for (const site of this.sites) {
      const { centre, first, size } = site;
      const alone = {
        run: { size },
        labels: this.labels.slice(first, first + size).map((label, i) => (this.numbered || first + i === from ? label : "")),
        angle: (member) => this.angle(first + member),
        placeAt: (member, radius) => seenFrom(centre, this.placeAt(first + member, radius)),
      };
      this.around(centre, super.drawLabels, alone, this.siteOf[from] === site ? from - first : NOBODY);
      this.drawName(site);
      site.bridges.forEach((bridge) => this.drawBridge(this.places[bridge]));
    }
  }

  drawName({ name, centre }) {
    const letter = Math.max(10, Math.min(this.letter * 1.4, (1.4 * this.radius) / (LETTER_WIDTH * name.length)));
    const font = `700 ${letter}px ${colours.font}`;
    Object.assign(this.pen, { font, textAlign: "center", textBaseline: "middle", lineWidth: 5, lineJoin: "round", strokeStyle: colours.card });
    this.pen.strokeText(name, centre.x, centre.y);
    this.write(name, centre.x, centre.y, font, colours.ink);
  }

  drawBridge({ x, y }) {
    const half = Math.max(this.dot, 5) + 3;
    Object.assign(this.pen, { lineWidth: 2, strokeStyle: colours.help });
    this.pen.strokeRect(x - half, y - half, 2 * half, 2 * half);
  }
};
