//! A command that was pasted with its output. It names the topic or the group where the output does not.

use super::values;

const KAFKA_TOOLS: [&str; 12] = [
    "topics",
    "consumer-groups",
    "share-groups",
    "streams-groups",
    "groups",
    "configs",
    "metadata-quorum",
    "cluster",
    "broker-api-versions",
    "reassign-partitions",
    "consumer-offset-checker",
    "run-class",
];
const OTHER_TOOLS: [&str; 4] = ["rpk", "kafkactl", "kcat", "kafkacat"];
/// The options of rpk and kafkactl that take no value. The word after any other option could be a password.
const SWITCHES: [&str; 10] = ["-a", "-c", "-d", "-i", "-l", "-p", "-s", "-t", "--all", "--summary"];
const MAX_BYTES: usize = 4000;
const MAX_SECONDS: u32 = 7 * 24 * 3600;

/// A command of a known tool.
#[derive(Default)]
pub(super) struct Command {
    /// The tool's name without its path and extension, such as `kafka-topics`.
    tool: String,
    arguments: Vec<String>,
    /// Whether the command's last line ends in a backslash, so that the next line continues it.
    is_open: bool,
}

impl Command {
    /// Finds a command of a known tool in `line`, even after a prompt, `docker exec` or `kubectl exec`.
    pub(super) fn parse(line: &str) -> Option<Self> {
        if line.len() > MAX_BYTES || !line.contains("kafka") && !line.contains("rpk") && !line.contains("kcat") {
            return None;
        }
        let words: Vec<&str> = line.split_ascii_whitespace().collect();
        // A container can have the name of its tool, so the last one counts.
        let (index, tool) = words.windows(2).enumerate().rev().find_map(|(index, pair)| {
            let verbs = [
                "describe",
                "topic",
                "group",
                "cluster",
                "api",
                "get",
                "list-endpoints",
                "api-versions",
                "\\",
            ];
            let has_argument = pair[1].starts_with('-') && pair[1].len() > 1
                || pair[1].starts_with("kafka.")
                || verbs.contains(&pair[1]);
            let is_value = index > 0 && matches!(words[index - 1], "--topic" | "--group" | "--entity-name" | "topic");
            Some((index, tool_name(pair[0]).filter(|_| has_argument && !is_value)?))
        })?;
        let mut command = Self {
            tool: tool.to_owned(),
            ..Self::default()
        };
        command.add(&words[index + 1..].join(" "));
        Some(command)
    }

    /// Appends `line` if it continues a multi-line command, and returns whether it did.
    pub(super) fn continue_with(&mut self, line: &str) -> bool {
        let is_next = std::mem::take(&mut self.is_open) && line.len() <= MAX_BYTES && self.arguments.len() < MAX_BYTES;
        if is_next {
            self.add(line);
        }
        is_next
    }

    fn add(&mut self, line: &str) {
        self.is_open = line.trim_end().ends_with('\\');
        let mut rest = line.trim_end().trim_end_matches('\\').trim_ascii();
        while !rest.is_empty() {
            let quoted = ['"', '\'']
                .into_iter()
                .find_map(|quote| rest.strip_prefix(quote)?.split_once(quote));
            let (word, after) = quoted.unwrap_or_else(|| values::first_word(rest));
            let parts = word.splitn(if word.starts_with("--") { 2 } else { 1 }, '=');
            self.arguments
                .extend(parts.map(|part| part.trim_matches(['"', '\'', '`', ';', ':']).to_owned()));
            rest = after.trim_ascii_start();
        }
    }

    pub(super) fn is(&self, tool: &str) -> bool {
        self.tool == tool
    }

    pub(super) fn has(&self, option: &str) -> bool {
        self.arguments.iter().any(|word| word == option)
    }

    fn option(&self, name: &str) -> Option<&str> {
        let pair = self.arguments.windows(2).find(|pair| pair[0] == name)?;
        Some(&pair[1])
    }

    /// Returns the name of the resource that an rpk or kafkactl command describes, if it is of one of `kinds`. `None`
    /// unless the command names exactly one.
    fn described(&self, kinds: &[&str]) -> Option<&str> {
        let is_kind = |word: &String| kinds.contains(&word.as_str());
        let mut pairs = self.arguments.windows(2);
        let verb = pairs.position(|pair| pair.iter().any(is_kind) && pair.iter().any(|word| word == "describe"))?;
        let pairs = self.arguments[verb + 1..].windows(2);
        let own = pairs.take_while(|pair| !pair[1].starts_with(['|', '>', '&', '#']) && !pair[1].starts_with("2>"));
        let is_switch = |word: &str| SWITCHES.contains(&word) || word.starts_with("--print-");
        let mut names =
            own.filter(|pair| !pair[1].starts_with('-') && (!pair[0].starts_with('-') || is_switch(&pair[0])));
        let name = names.next()?;
        names.next().is_none().then_some(&name[1])
    }

    pub(super) fn topic(&self) -> Option<&str> {
        let entity = self
            .option("--entity-name")
            .filter(|_| self.option("--entity-type") == Some("topics"));
        values::topic_name(
            self.option("--topic")
                .or(entity)
                .or_else(|| self.described(&["topic"]))?,
        )
    }

    pub(super) fn group(&self) -> Option<&str> {
        let name = self
            .option("--group")
            .or_else(|| self.described(&["group", "consumer-group", "cg"]))?;
        values::group_name(name).filter(|name| !name.contains(['$', '<', '{']))
    }

    pub(super) fn is_about_topics(&self) -> bool {
        self.arguments.iter().any(|word| word == "topic")
    }

    pub(super) fn is_about_brokers(&self) -> bool {
        self.option("--entity-type") == Some("brokers") || self.arguments.iter().any(|word| word == "--broker")
    }
}

fn tool_name(word: &str) -> Option<&str> {
    let file = word.rsplit(['/', '\\', '$', '#', '>', '"', '\'', '`']).next()?;
    let name = file.split(['.', ':']).next()?;
    let is_kafkas = name
        .strip_prefix("kafka-")
        .is_some_and(|tool| KAFKA_TOOLS.contains(&tool));
    (is_kafkas || OTHER_TOOLS.contains(&name)).then_some(name)
}

/// The seconds of a `sleep 60` or a `sleep 2m` in a line.
pub(super) fn sleep_seconds(line: &str) -> Option<u32> {
    let (time, _) = values::first_word(line.split_once("sleep ")?.1);
    let time = time.trim_end_matches([';', '&', '"', '\'']);
    let units = [('s', 1), ('m', 60), ('h', 3600)];
    let with_unit = units
        .into_iter()
        .find_map(|(unit, seconds)| Some((time.strip_suffix(unit)?, seconds)));
    let (number, unit) = with_unit.unwrap_or((time, 1));
    let seconds = number.parse::<u32>().ok()?.checked_mul(unit)?;
    (1..=MAX_SECONDS).contains(&seconds).then_some(seconds)
}
