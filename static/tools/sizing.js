// The dialog "How big a cluster?". The arithmetic is in `sizing-formulas.js`.

const [{ button, dialog, element, fill, note, numberField }, sizing] = await Promise.all(
  ["form", "sizing-formulas"].map((name) => partitura.tool(name)),
);
const { bytes, count, money, number } = sizing;

const RAO = ["Jun Rao, Confluent", "https://www.confluent.io/blog/how-choose-number-topics-partitions-kafka-cluster/"];
const GOOGLE = ["Google Cloud", "https://cloud.google.com/managed-service-for-apache-kafka/docs/plan-cluster-size"];
const MSK = ["Amazon MSK", "https://docs.aws.amazon.com/msk/latest/developerguide/bestpractices.html"];
const EBS = ["Amazon EBS", "https://aws.amazon.com/ebs/pricing/"];

// A field: name, label, least value, largest value, and where the first value comes from.
const FROM_THE_RUN = [
  ["rate", "Records/s at peak", 1, 1e9],
  ["recordBytes", "Record size, bytes", 1, 1e6],
  ["days", "Retention, days", 0, 36_500],
  ["copies", "Copies", 1, 12],
  ["groups", "Consumer groups", 1, 1000],
  ["workMs", "Time per record, ms", 0, 3.6e6],
];
const OF_THE_LOAD = [
  ["peakToAverage", "Peak ÷ average", 1, 1000, "A guess. 1 is a steady load."],
  ["compression", "Compression ratio", 1, 100, "1 is none. 4 leaves a quarter."],
  ["headroomPercent", "Headroom, %", 0, 90, "As for CPU at", GOOGLE],
  ["pricePerGB", "$ per GB and month", 0, 100, "A gp3 disk of", EBS],
];
const OF_A_BROKER = [
  ["networkMBs", "Network, MB/s", 1, 1e6, "A guess: 10 Gbit/s."],
  ["diskMBs", "Disk speed, MB/s", 1, 1e6, "A guess. Measure yours."],
  ["diskTB", "Disk space, TB", 0.01, 1e4, "A guess."],
  ["copiesPerBroker", "Partition limit", 1, 1e6, "Large brokers in", MSK],
  ["partitionMBs", "MB/s per partition", 0.1, 1e4, "“10s of MB/sec”, says", RAO],
];
const WHOLE = ["rate", "copies", "groups", "copiesPerBroker"];

const cite = ([text, href]) => element("a", { href, target: "_blank", rel: "noreferrer" }, text);

/** Opens the dialog with the figures of the run. A retention of 0 has no limit. */
export async function open(rate, valueBytes, copies, groups, processingUs, retentionUs) {
  await partitura.style("sizing");
  if (document.querySelector(".sizing[open]")) return;
  const days = retentionUs ? Math.min(36_500, Number((retentionUs / 86_400e6).toPrecision(3))) : 365;
  const given = {
    ...sizing.ASSUMED,
    rate: rate || 1000,
    recordBytes: valueBytes || 1,
    days,
    copies,
    groups: groups || 1,
    workMs: processingUs / 1000,
  };
  const remarks = [
    !rate && "The run sends nothing, so the rate is an example.",
    !retentionUs && "The run keeps records for ever, so this is for one year.",
    !processingUs && "The run has no time per record. Enter yours.",
  ];

  // On a phone, the assumptions and the keyboard would push the results out of sight.
  const isWide = matchMedia("(min-width: 821px)").matches;
  const answer = element("div", { className: "sizing-answer" });
  const steps = element("div");
  const summary = element("p", { role: "status" });
  const play = element("a", { className: "strong", onclick: () => shown.close() }, "Play it");
  const views = ["Exact", "On a whiteboard"].map((name) => button(name, ({ target }) => show(target), "choice"));
  const form = element(
    "div",
    { className: "sizing-form", oninput: () => show() },
    fields("From this run", FROM_THE_RUN, given, remarks.filter(Boolean).join(" ")),
    element(
      "details",
      { open: isWide },
      element("summary", {}, "Assumptions"),
      fields("Load and price", OF_THE_LOAD, given),
      fields("One broker", OF_A_BROKER, given),
    ),
  );

  let view = views[0];
  let sized;
  function show(chosen = view) {
    view = chosen;
    for (const one of views) one.ariaPressed = one === view;
    const isValid = !form.querySelector("[aria-invalid=true]");
    if (isValid) sized = sizing.size({ ...given });
    fill(answer, answerOf(sized));
    fill(steps, view === views[0] ? exact(sized) : whiteboard(sized));
    const run = isValid && sizing.playable(sized);
    play.hidden = !run;
    if (run) play.href = sizing.link(run);
    summary.textContent = isValid
      ? aboutTheRun(sized, run)
      : "Correct the marked field. The results are for the last valid numbers.";
  }

  show();
  const choices = element("div", { className: "choices", role: "group", "aria-label": "View" }, views);
  const results = element("section", { tabIndex: 0, "aria-label": "Results" }, answer, choices, steps);
  const shown = dialog(
    "sizing",
    "How big a cluster?",
    element("div", { className: "sizing-parts" }, form, results),
    element("div", { className: "sizing-foot" }, summary, play),
  );
  if (isWide) form.querySelector("input").focus();
}

function fields(title, list, given, remark) {
  const all = list.map(([name, label, min, max, origin, source]) => {
    const isWhole = WHOLE.includes(name);
    const id = `sizing-${name}`;
    const problem = element("div", { className: "field-problem", role: "alert" });
    const check = ({ target }) => {
      target.ariaInvalid = !target.validity.valid;
      problem.textContent = target.validity.valid
        ? ""
        : `Enter a ${isWhole ? "whole " : ""}number from ${number(min)} to ${number(max)}.`;
    };
    const input = numberField(label, given, name, {
      min,
      max,
      step: isWhole ? 1 : "any",
      required: true,
      "aria-describedby": id,
    });
    return element(
      "div",
      { oninput: check },
      input,
      element("div", { id }, problem, origin && note(origin, source && [" ", cite(source)])),
    );
  });
  return element("fieldset", {}, element("legend", {}, title), all, remark && note(remark));
}

function answerOf(sized) {
  const { brokers } = sized;
  const tiles = [
    ["Brokers", number(brokers), `set by the ${sized.brokersSetBy}`],
    ["Partitions", number(sized.partitions), `set by the ${sized.partitionsSetBy}`],
    ["Consumers", number(sized.consumers), "in each group"],
    ["Disk", bytes(sized.disk), `${bytes(sized.disk / brokers)} per broker`],
    ["Network out", `${bytes(sized.networkOut)}/s`, `${bytes(sized.networkIn)}/s in`],
    ["Cost of retention", money(sized.cost), "a month"],
  ];
  const tile = ([name, value, why]) =>
    element(
      "div",
      {},
      element("dt", {}, name),
      element("dd", { "data-testid": `sizing-${name}` }, value),
      element("dd", {}, why),
    );
  return [element("p", { className: "sizing-verdict" }, sizing.verdict(sized)), element("dl", {}, tiles.map(tile))];
}

function exact(sized) {
  const line = ([name, value, words, numbers, remark]) =>
    element(
      "li",
      {},
      element("b", {}, name),
      element("b", {}, value),
      element("span", {}, words),
      element("code", {}, numbers),
      remark && element("span", {}, remark),
    );
  return [
    element("ul", { className: "sizing-formulas" }, sizing.formulas(sized).map(line)),
    note(
      "The formulas assume an even load. A hot key breaks that. Sources: ",
      cite(GOOGLE),
      " for the network, ",
      cite(RAO),
      " for the partitions.",
    ),
  ];
}

function whiteboard(sized) {
  const step = ([written, said]) => element("li", {}, element("code", {}, written), element("q", {}, said));
  return [
    element("ol", { className: "sizing-board" }, sizing.whiteboard(sizing.roughSize(sized.given)).map(step)),
    note(
      "Write each line, and say the sentence below it. The numbers are rounded, so they can differ from the exact ones above.",
    ),
  ];
}

function aboutTheRun({ given }, run) {
  if (!run)
    return "The simulator cannot play this. At a size that fits, it would send less than one record per second.";
  const { brokers, partitions, consumers, rate } = run.settings;
  const scale = run.factor > 1 ? `The simulator plays it ${number(run.factor)} times smaller:` : "You can play it with";
  const group = given.groups > 1 ? " It plays one of the groups." : "";
  return `${scale} ${count(brokers, "broker")}, ${count(partitions, "partition")}, ${count(consumers, "consumer")} and ${count(rate, "record")}/s.${group}`;
}
