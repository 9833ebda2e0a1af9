// The dialog "Your cluster": a person pastes what Kafka's tools print, and gets answers. See `docs/guide/your-cluster.md`.

const TOOLS = [
  "form",
  "cluster-model",
  "cluster-failures",
  "cluster-questions",
  "cluster-warnings",
  "cluster-export",
  "cluster-compose",
  "cluster-steps",
  "save",
];
const [
  { button, checkbox, dialog, element, fill, note, numberField, row, select },
  { Cluster, count, sum },
  { ifLost, zones },
  asked,
  { RUNS, cureInWords, prove, suspects },
  { fix, follow, verdict },
  { compose },
  { takeHome },
  { save },
] = await Promise.all(TOOLS.map((name) => partitura.tool(name)));

const COMMANDS = `K="--bootstrap-server $BOOTSTRAP"
kafka-topics.sh $K --describe --exclude-internal
kafka-consumer-groups.sh $K --describe --all-groups; sleep 60
kafka-consumer-groups.sh $K --describe --all-groups`;
/** More than the model reads, so that it can refuse a larger file. */
const MOST_BYTES = 8_000_001;
/** The most topics that a cell names at first. */
const NAMED = 3;
/** The measures of the warnings that come first. */
const LOSSES = ["lost", "skipped_by_reset"];

// It is kept while the page is open, so that a person can come back from a run. Nothing is stored.
let cluster = new Cluster();
let chosen;
/** The proofs for the present cluster and topic, by rule. */
let proofs = new Map();

/** Shows the dialog, and reads the files that were dropped on the page. */
export async function open(files = []) {
  await partitura.style("cluster");
  if (document.querySelector(".cluster[open]")) return;
  const report = element("div", { role: "status", "data-testid": "cluster-read" });
  const results = element("div", { className: "cluster-results" });
  const show = () =>
    fill(
      results,
      cluster.described.length
        ? sections(shown, refresh)
        : (cluster.keys || cluster.settings.size + cluster.groups.size + cluster.quotas.size > 0) &&
            note("The answers need the output of kafka-topics --describe, too."),
    );
  const refresh = (keepsProofs) => {
    proofs = new Map(keepsProofs ? proofs : []);
    show();
  };

  async function read(texts) {
    const lines = [];
    for (const text of texts) {
      const { said, unread } = await cluster
        .add(await text)
        .catch(({ message }) => ({ said: [`It could not be read. ${message}`], unread: [] }));
      lines.push(
        note(said.join(" ")),
        unread.length > 0 && element("p", { className: "form-note form-warning" }, ["Not read:", ...unread].join("\n")),
      );
    }
    fill(report, lines);
    refresh();
  }
  const textsOf = (files) =>
    [...files].map(async (file) => new Uint8Array(await file.slice(0, MOST_BYTES).arrayBuffer()));
  // The text never gets into the box, because it can have passwords.
  const onpaste = (event) => {
    event.preventDefault();
    read([event.clipboardData.getData("text")]);
  };
  const box = element("textarea", {
    className: "field",
    rows: 2,
    placeholder: "Paste here, or drop files",
    "aria-label": "Paste here",
    onpaste,
  });
  const chooser = element("input", {
    type: "file",
    multiple: true,
    hidden: true,
    onchange: () => read(textsOf(chooser.files)).then(() => (chooser.value = "")),
  });
  const forget = () => {
    [cluster, chosen] = [new Cluster(), undefined];
    fill(report);
    refresh();
  };
  const input = element(
    "section",
    { className: "cluster-input" },
    element(
      "div",
      { className: "stack" },
      note(
        "Paste what Kafka's tools print, the settings of brokers and clients, or a file of keys. Several pastes add up. Nothing leaves this page, and passwords and hosts are dropped.",
      ),
      box,
      row(
        button("Choose files", () => chooser.click()),
        button("Forget all", forget),
        chooser,
      ),
      report,
    ),
    element(
      "div",
      { className: "stack" },
      note("These commands only read:"),
      element("pre", { tabIndex: 0 }, COMMANDS),
    ),
  );
  const shown = dialog("cluster", "Your cluster", input, results);
  shown.ondragover = (event) => event.preventDefault();
  shown.ondrop = (event) => {
    event.preventDefault();
    const { files } = event.dataTransfer;
    read(files.length ? textsOf(files) : [event.dataTransfer.getData("text")]);
  };
  box.focus();
  show();
  if (files.length) await read(textsOf(files));
}

/** Closes the dialog for a run. It opens again if the person goes back to the start page. */
function leave(shown) {
  shown.close();
  if (location.hash.length > 1) return;
  const back = () => {
    if (location.hash.length > 1) return;
    removeEventListener("hashchange", back);
    open();
  };
  addEventListener("hashchange", back);
}

function sections(shown, refresh) {
  const lagOf = (topic) => cluster.load(topic)?.lag ?? 0;
  const topics = cluster.described;
  const topic = cluster.topics.get(chosen) ?? topics.reduce((worst, one) => (lagOf(one) > lagOf(worst) ? one : worst));
  const opens = (text, href) => element("a", { href, onclick: () => leave(shown) }, text);
  const choose = (name) => {
    chosen = name;
    refresh();
  };
  const groups = new Set([...cluster.groups.values()].map(({ name }) => name));
  const known = [
    [topics.length, "topic"],
    [cluster.brokers.length, "broker"],
    [groups.size, "group"],
    [cluster.settings.size, "setting"],
    [cluster.keys?.hashes.length, "key"],
  ];
  return [
    note(
      `Known so far: ${known
        .filter(([size]) => size)
        .map(([size, word]) => count(size, word))
        .join(", ")}.`,
    ),
    failures(opens),
    oneTopic(topic, choose, refresh, opens),
    warnings(topic, shown, refresh, opens),
  ];
}

const section = (title, ...children) =>
  element("section", { className: "stack", "aria-label": title }, element("h3", {}, title), children);
/** Errors of the engine are plain strings. */
const problem = (error) =>
  element("p", { className: "form-note form-warning" }, `This cannot be played: ${error.message ?? error}`);

const address = () => location.href.split("#")[0];

/** Plays a question, and shows its answer in `place`. */
async function ask(place, topic, question, opens) {
  fill(place, note("Playing…"));
  try {
    const answer = await asked.answer(cluster, topic, question);
    const steps =
      (question.partitions || question.consumers) &&
      takeHome("How to do it", follow(cluster, topic, question, answer, address()));
    fill(
      place,
      element(
        "p",
        { className: "cluster-lines" },
        element("b", {}, `${question.label}, ${topic.name}. `),
        `${answer.sentence} `,
        answer.link && opens("Watch both runs", answer.link),
      ),
      steps,
    );
  } catch (error) {
    fill(place, problem(error));
  }
}

function failures(opens) {
  const answer = element("div", { role: "status" });
  const cell = (topics, isHarm) => {
    const all = sum([...topics.values()].map(({ length }) => length));
    const lines = (most) =>
      [...topics].slice(0, most).map(([name, indexes]) =>
        element(
          "small",
          {},
          `${name}: ${indexes
            .toSorted((a, b) => a - b)
            .slice(0, most * 3)
            .join(", ")}${indexes.length > most * 3 ? ", …" : ""}`,
        ),
      );
    const list = element("div", {}, isHarm && lines(NAMED));
    const isCut = topics.size > NAMED || [...topics.values()].some(({ length }) => length > NAMED * 3);
    if (isHarm && isCut) list.append(button("Show all", () => fill(list, lines(Infinity)), "ghost"));
    return element(
      "td",
      { className: isHarm && all ? "cluster-harm" : "" },
      element("b", {}, all.toLocaleString("en-US")),
      list,
    );
  };
  const line = (label, brokers) => {
    const { leaders, offline, refusing, lastCopy } = ifLost(cluster, brokers);
    const [worst] =
      [...([offline, refusing].find(({ size }) => size) ?? leaders)].sort(([, a], [, b]) => b.length - a.length)[0] ??
      [];
    const play = () =>
      ask(answer, cluster.topics.get(worst), { label: `${label} fails`, ...asked.failure(brokers) }, opens).then(() =>
        answer.scrollIntoView({ block: "nearest" }),
      );
    const action = element("td", {}, worst && button("Play", play, "quiet", { "aria-label": `Play: ${label} fails` }));
    return element(
      "tr",
      {},
      element("th", { scope: "row" }, label),
      cell(offline, true),
      cell(refusing, true),
      cell(lastCopy, true),
      cell(leaders),
      action,
    );
  };
  const all = zones(cluster);
  const heads = ["Fails", "Offline", "Refuse acks=all", "Lost with the disk", "Change leader", "Run"].map((name) =>
    element("th", { scope: "col" }, name),
  );
  const lines = [
    ...cluster.brokers.map((id) => line(`Broker ${id}`, [id])),
    ...all.map(({ name, brokers }) => line(`Zone ${name ? `${name} ` : ""}(${brokers.join(", ")})`, brokers)),
  ];
  const table = element("table", {}, element("thead", {}, element("tr", {}, heads)), element("tbody", {}, lines));
  const guess = all[0]?.isGuess ? " We guessed the zones from where your replicas are." : "";
  return section(
    "If this fails",
    note(
      `Each figure is a number of partitions, counted from the copies that are in sync now. Play shows the topic that is hit hardest.${guess}`,
    ),
    element("div", { className: "cluster-table", tabIndex: 0, role: "group", "aria-label": "Partitions" }, table),
    answer,
  );
}

function aboutLoad(topic) {
  const load = cluster.load(topic);
  const placement = `${count(topic.partitions.size, "partition")}, replication factor ${cluster.copies(topic)}, min.insync.replicas=${cluster.minimum(topic)}.`;
  if (!load) return `${placement}\nIts rate is not known, so the runs have 100 records per second.`;
  const group = `${load.name} has ${count(load.members, "member")} and a lag of ${load.lag.toLocaleString("en-US")}.`;
  if (load.isStalled)
    return `${placement}\n${group}\nThe group ${load.rate ? `commits nothing, so its lag grows by ${Math.round(load.rate).toLocaleString("en-US")} per second` : "reads nothing"}. The runs have no consumers.`;
  if (!load.rate) return `${placement}\n${group}\nPaste the group again after a minute to get its rates.`;
  const [[hot, most], [worst, growth]] = [load.weights, load.growths].map((all) =>
    [...all].reduce((a, b) => (b[1] > a[1] ? b : a)),
  );
  const rounded = (number) => Math.round(number).toLocaleString("en-US");
  const behind = load.workMs
    ? `\nThe lag of partition ${worst} grows by ${rounded(growth)} per second, because a member can process only ${rounded(1000 / load.workMs)}.`
    : "";
  return `${placement}\n${group}\n${rounded(load.rate)} records come per second, ${rounded(most)} of them to partition ${hot}.${behind}`;
}

/** No tool prints the size of a record, or which client writes a topic. So a quota is not played. */
function aboutQuotas(topic) {
  const { weights } = cluster.load(topic) ?? {};
  const byLeader = Map.groupBy(topic.partitions.values(), ({ leader }) => leader);
  const most = Math.max(...[...byLeader.values()].map((led) => sum(led.map(({ index }) => weights?.get(index) ?? 0))));
  return [...cluster.quotas].map(([name, { bytes, isDefault }]) => {
    const reached = most
      ? ` If it has all of this topic, the busiest broker throttles it from ${count(Math.round(bytes / most), "byte")} a record.`
      : "";
    return `A quota lets ${isDefault ? "each" : "one"} client ${name.startsWith("producer") ? "write" : "read"} ${count(bytes, "byte")} per second at each broker.${reached}`;
  });
}

function oneTopic(topic, choose, refresh, opens) {
  const answer = element("div", { role: "status" });
  const names = cluster.described.map(({ name }) => [name, name]);
  const interval =
    cluster.load(topic)?.rate &&
    numberField("Seconds between the two describes", { seconds: cluster.seconds }, "seconds", {
      min: 1,
      onchange({ target }) {
        if (target.valueAsNumber >= 1) cluster.seconds = target.valueAsNumber;
        refresh();
      },
    });
  let ways;
  try {
    const questions = asked
      .questions(cluster, topic)
      .map((question) => button(question.label, () => ask(answer, topic, question, opens)));
    const download = button(
      "Download as a compose file",
      () => save("compose.yml", "application/yaml", compose(cluster, topic)),
      "ghost",
    );
    ways = [row(questions), row(opens("Open it in the simulator", asked.stage(cluster, topic)), download)];
  } catch (error) {
    ways = problem(error);
  }
  const limits =
    !cluster.keys &&
    note(
      "To learn whether more partitions help, paste the topic's keys: a list, a table with counts, or what a console consumer prints with print.key=true.",
    );
  return section(
    "What if",
    row(select("Topic", names, topic.name, choose), interval),
    element("p", { className: "cluster-lines", "data-testid": "cluster-load" }, aboutLoad(topic)),
    aboutQuotas(topic).map((text) => note(text)),
    ways,
    answer,
    limits,
  );
}

function warnings(topic, shown, refresh, opens) {
  const [list, progress, own] = [
    element("ul", { className: "cluster-warnings" }),
    element("p", { className: "form-note", role: "status", "data-testid": "cluster-progress" }),
    proofs,
  ];
  const isWanted = () => own === proofs && shown.open;
  const item = (suspect, proof) => {
    const { rule, topic, others } = suspect;
    const topics =
      rule.of === "topic"
        ? [topic, ...others.map((other) => other.topic)].map(({ name }) => name).join(", ")
        : `A setting of a client or broker, played on ${topic.name}`;
    const cure = takeHome(`The cure: ${cureInWords(suspect.cure)}`, fix(cluster, suspect, proof, address()));
    const loses = LOSSES.includes(rule.harm[0]);
    const title = [element("b", {}, rule.title), loses && element("strong", {}, "Loses records")];
    return element(
      "li",
      { className: loses ? "cluster-loss" : "" },
      title,
      element("small", {}, topics),
      element(
        "p",
        { className: "cluster-lines" },
        `${rule.story}\n${verdict(suspect, proof)} `,
        opens("Watch one", proof.link),
      ),
      cure,
    );
  };
  (async () => {
    const all = suspects(cluster, topic).sort(
      (a, b) => LOSSES.includes(b.rule.harm[0]) - LOSSES.includes(a.rule.harm[0]),
    );
    for (const [place, suspect] of all.entries()) {
      progress.textContent = `Playing risk ${place + 1} of ${all.length}…`;
      try {
        const proof = own.has(suspect.rule) ? own.get(suspect.rule) : await prove(cluster, suspect, isWanted);
        if (!isWanted()) return;
        own.set(suspect.rule, proof);
        if (proof) list.append(item(suspect, proof));
      } catch (error) {
        list.append(element("li", {}, element("b", {}, `Not checked: ${suspect.rule.title}`), problem(error)));
      }
    }
    progress.textContent = `Runs have confirmed ${all.filter(({ rule }) => own.get(rule)).length} of ${count(all.length, "risk")}.`;
  })();
  const twoClients = checkbox(
    "Both Java and librdkafka (Python, Go, .NET, kcat) write this topic",
    cluster.hasTwoClients,
    (checked) => {
      cluster.hasTwoClients = checked;
      refresh(true);
      shown.querySelector(".form-check input").focus();
    },
  );
  return section(
    "Settings that do harm",
    note(
      `We simulate each risk ${RUNS} times, with and without its cure, and with defaults for all other settings. You see only the risks that did harm.`,
    ),
    twoClients,
    list,
    progress,
  );
}
