//! Checks that the tables in `docs/reference` match the code. `UPDATE=1` rewrites them.

use partitura_engine::client::producer::clients::Client;
use partitura_engine::client::producer::partitioner_class::NamedPartitioner;
use partitura_engine::observe::{Metric, MetricScope, Unit};
use partitura_engine::setup::{ActionForm, Scope, Setting};
use partitura_engine::trace::EventKind;
use std::fmt::Write as _;
use std::fs;

fn metrics() -> String {
    let mut table = "\n| Metric | Of | What it counts |\n| --- | --- | --- |\n".to_owned();
    for metric in Metric::all() {
        let of = match metric.of {
            MetricScope::Run => "run",
            MetricScope::Partition => "partition",
            MetricScope::Key => "key",
            MetricScope::RunOrPartition => "run, partition",
            MetricScope::RunOrKey => "run, key",
            MetricScope::Any => "run, partition, key",
        };
        let unit = match metric.unit {
            Unit::Us => " (in microseconds)",
            Unit::Ms => " (in milliseconds)",
            Unit::Permille => " (in thousandths)",
            Unit::Hundredths => " (in hundredths)",
            Unit::Count | Unit::Bytes | Unit::Broker | Unit::Consumer => "",
        };
        let _ = writeln!(table, "| `{}` | {of} | {}{unit} |", metric.name, metric.about);
    }
    table
}

fn settings() -> String {
    let mut table =
        "\n| Setting | Default | Values | | What it is, and what it costs |\n| --- | --- | --- | --- | --- |\n"
            .to_owned();
    for setting in Setting::all() {
        let default = setting.default();
        let default = if default.is_empty() {
            "none".to_owned()
        } else {
            format!("`{default}`")
        };
        let marks = [
            (setting.is_simulator_only(), "**simulator only**"),
            (setting.scope() != Scope::Run, setting.scope().name()),
            (!setting.is_inherited(), "not inherited"),
            (setting.is_live(), "live"),
        ];
        let marks: Vec<&str> = marks
            .into_iter()
            .filter_map(|(has, mark)| has.then_some(mark))
            .collect();
        let marks = marks.join(", ");
        let label = match setting.label() {
            label if label == setting.name => String::new(),
            label => format!(": {label}"),
        };
        let _ = writeln!(
            table,
            "| `{}`{label} | {default} | {} | {marks} | {} |",
            setting.name,
            in_a_cell(&setting.kind.allowed()),
            in_a_cell(setting.about)
        );
    }
    table
}

/// Escapes vertical bars, which would end the table cell.
fn in_a_cell(text: &str) -> String {
    text.replace('|', "\\|")
}

fn partitioners() -> String {
    let mut table = "\n| Name | With a key | Without one | Who does it |\n| --- | --- | --- | --- |\n".to_owned();
    for named in NamedPartitioner::all() {
        let clients = Client::all().filter(|client| client.partitioner() == named);
        let clients: Vec<String> = clients
            .map(|client| format!("{}, {}", client.library.name, client.setting.text))
            .collect();
        let _ = writeln!(
            table,
            "| `{}` | {} | {} | {} |",
            named.name,
            named.by_key.name(),
            named.without_key.about(),
            in_a_cell(&clients.join("; "))
        );
    }
    table
}

fn actions() -> String {
    let mut table = "\n| Action | What it does |\n| --- | --- |\n".to_owned();
    for form in ActionForm::all() {
        let _ = writeln!(table, "| `{}` | {} |", form.example, form.about);
    }
    table
}

fn events() -> String {
    let mut table = "\n| Event | When it happens |\n| --- | --- |\n".to_owned();
    for kind in EventKind::all() {
        let _ = writeln!(table, "| `{}` | {} |", kind.name, kind.about);
    }
    table
}

/// Replaces the text between the marker `name` and the next end marker with `table`.
fn with_table(text: &str, name: &str, table: &str) -> String {
    let mark = text.find(&format!("<!-- {name}:")).unwrap();
    let start = mark + text[mark..].find("-->\n").unwrap() + 4;
    let end = start + text[start..].find("<!-- end -->").unwrap();
    format!("{}{table}\n{}", &text[..start], &text[end..])
}

#[test]
fn the_reference_lists_every_action_event_metric_setting_and_partitioner() {
    let tables = [
        ("actions.md", "actions", actions()),
        ("actions.md", "events", events()),
        ("metrics.md", "observables", metrics()),
        ("settings.md", "settings", settings()),
        ("settings.md", "partitioners", partitioners()),
    ];
    for (file, name, table) in tables {
        let path = format!("{}/../../../docs/reference/{file}", env!("CARGO_MANIFEST_DIR"));
        let on_file = fs::read_to_string(&path).unwrap();
        let written = with_table(&on_file, name, &table);
        if std::env::var_os("UPDATE").is_some_and(|update| update == "1") {
            fs::write(path, &written).unwrap();
        } else {
            assert!(
                on_file == written,
                "docs/reference/{file} is not up to date: UPDATE=1 cargo test -p partitura-lesson --test all scenario_reference"
            );
        }
    }
}
