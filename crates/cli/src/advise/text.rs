//! Formats the advisor's report as text, with the same sections and sentences as the web page.

use crate::table;
use partitura_advisor::failure::{FAILURE_COLUMNS, FailureRow};
use partitura_advisor::instructions::{Block, Instructions};
use partitura_advisor::load::GroupLoad;
use partitura_advisor::proof::Verdict;
use partitura_advisor::question::{Experiment, Question};
use partitura_advisor::remedy::{Advice, Effect};
use partitura_advisor::risk::Risk;
use partitura_advisor::state::TopicState;
use partitura_advisor::{PartitionList, Receipt, Report};
use partitura_run::trial::Trial;

/// The maximum number of topics in a list of the text report. The JSON output has all topics.
const MAX_TOPICS: usize = 20;

/// Formats the advisor's report as text. `asked` is the topic of the section "What if", if the user requested one.
pub(super) fn render(report: &Report, verdicts: &[Verdict], advice: &[Advice], asked: Option<&TopicState>) -> String {
    if !report.has_answers() {
        return String::new();
    }
    let risks = report
        .risks
        .iter()
        .zip(verdicts)
        .flat_map(|(one, verdict)| risk(report, one, verdict));
    let sections = [
        ("Now", now(report)),
        ("Lag and load", lag_and_load(report, advice)),
        ("If this fails", failures(report)),
        (
            "Settings that do harm",
            risks.chain([report.about_verdicts(verdicts)]).collect(),
        ),
        ("What if", asked.map(|topic| what_if(report, topic)).unwrap_or_default()),
        ("What was read", known(report)),
        ("Not checked", report.unchecked()),
    ];
    let sections = sections.into_iter().filter(|(_, lines)| !lines.is_empty());
    let sections: Vec<String> = sections
        .map(|(title, lines)| format!("# {title}\n\n{}\n", lines.join("\n")))
        .collect();
    sections.join("\n")
}

fn indented(lines: impl IntoIterator<Item = String>) -> impl Iterator<Item = String> {
    lines.into_iter().map(|line| format!("  {line}"))
}

fn partitions(list: &PartitionList) -> Vec<String> {
    let (mut lines, _) = list.lines(MAX_TOPICS);
    lines.extend(
        (list.topics.len() > MAX_TOPICS).then(|| format!("and {} more topics", list.topics.len() - MAX_TOPICS)),
    );
    lines
}

fn now(report: &Report) -> Vec<String> {
    let mut lines = Vec::new();
    for finding in &report.now.findings {
        lines.push(finding.text.clone());
        lines.extend(indented(partitions(&finding.partitions)));
    }
    if !report.groups.is_empty() {
        let rows: Vec<Vec<String>> = report.groups.iter().map(|load| load.cells().into()).collect();
        lines.extend((!lines.is_empty()).then(String::new));
        lines.push(table::render(&GroupLoad::COLUMNS, &rows).trim_end().to_owned());
    }
    for (load, sentences) in report.groups.iter().zip(report.about_groups()) {
        lines.extend((!sentences.is_empty()).then(|| format!("{}, {}: {sentences}", load.label(), load.topic)));
    }
    lines
}

fn lag_and_load(report: &Report, advice: &[Advice]) -> Vec<String> {
    let mut lines = Vec::new();
    for diagnosis in report.problems() {
        lines.extend((!lines.is_empty()).then(String::new));
        lines.extend([format!("## {}", diagnosis.title()), diagnosis.doubt.clone()]);
        lines.extend(diagnosis.lesson().map(|(title, link)| format!("{title}: #{link}")));
        let Some(advice) = advice.iter().find(|advice| advice.diagnosis == *diagnosis) else {
            lines.extend(
                diagnosis
                    .group
                    .iter()
                    .map(|group| format!("--group {group} plays its fixes.")),
            );
            continue;
        };
        lines.extend(
            [advice.summary.clone(), advice.notes.join(" ")]
                .into_iter()
                .filter(|line| !line.is_empty()),
        );
        lines.extend(
            advice
                .link
                .iter()
                .map(|link| format!("{}: #{link}", advice.link_title())),
        );
        for remedy in &advice.remedies {
            lines.push(format!("### {}", remedy.title()));
            lines.extend(remedy.runs.iter().map(|run| run.text.clone()));
            lines.push(format!("Trade-off: {}", remedy.price));
            let command = remedy.command.iter().filter(|_| remedy.best_effect() == Effect::Helps);
            lines.extend(command.map(|command| format!("```sh\n{command}\n```")));
            let best = remedy.runs.iter().min_by_key(|run| run.effect);
            lines.extend(best.map(|run| format!("Watch it: #{}", run.link)));
        }
    }
    lines
}

fn failures(report: &Report) -> Vec<String> {
    let rows = &report.table.rows;
    let mut lines = Vec::new();
    let cells = |row: &FailureRow| {
        let numbers = FAILURE_COLUMNS
            .iter()
            .map(|column| (column.cell)(row).len().to_string());
        let numbers = numbers.map(|number| if row.is_down { "-".to_owned() } else { number });
        let label = if row.is_down {
            format!("{} (down)", row.label)
        } else {
            row.label.clone()
        };
        [label].into_iter().chain(numbers).collect()
    };
    if !rows.is_empty() {
        let head: Vec<&str> = ["Fails"]
            .into_iter()
            .chain(FAILURE_COLUMNS.iter().map(|column| column.name))
            .collect();
        lines.push(table::render(&head, &rows.iter().map(cells).collect::<Vec<_>>()));
    }
    for row in rows {
        for column in FAILURE_COLUMNS
            .iter()
            .filter(|column| column.is_harm && !(column.cell)(row).is_empty())
        {
            lines.push(format!(
                "{}, {}: {}",
                row.label,
                column.name.to_lowercase(),
                partitions((column.cell)(row)).join("; ")
            ));
        }
    }
    lines.extend(
        report
            .about_placement()
            .into_iter()
            .chain(report.table.notes.iter().cloned()),
    );
    lines
}

fn risk(report: &Report, risk: &Risk, verdict: &Verdict) -> Vec<String> {
    let mut lines = vec![
        format!("## {}", risk.rule.title),
        risk.subjects(&report.cluster, &report.state),
        format!("{} {}", risk.rule.fault_description, verdict.text),
        format!("The fix: {}", risk.remedy_text()),
    ];
    lines.extend(steps(&risk.instructions(report, Some(verdict))));
    lines.extend(verdict.link.iter().map(|link| format!("Watch it: #{link}")));
    lines.push(String::new());
    lines
}

/// Formats the instructions for a fix as Markdown. Commands are not indented, so that a here-document in them still
/// terminates when it is pasted.
fn steps(instructions: &Instructions) -> Vec<String> {
    let mut lines = Vec::new();
    for (heading, blocks) in instructions.parts() {
        lines.push(format!("### {heading}"));
        lines.extend(blocks.iter().map(|block| match block {
            Block::Text(text) => text.clone(),
            Block::Code(code) => format!("```{}\n{}\n```", code.language, code.text),
        }));
    }
    lines
}

fn what_if(report: &Report, topic: &TopicState) -> Vec<String> {
    let mut lines = report.about_runs(topic);
    for question in Question::all(report, topic) {
        lines.push(format!("\n## {}", question.label));
        let play =
            |experiment: Experiment| experiment.answer(&experiment.trials.iter().map(Trial::play).collect::<Vec<_>>());
        match Experiment::new(report, &question).and_then(play) {
            Ok(answer) => {
                lines.extend(answer.sentences);
                lines.extend(answer.instructions.iter().flat_map(steps));
                lines.extend(answer.link.map(|link| format!("Watch it: #{link}")));
            }
            Err(reason) => lines.push(format!("This cannot be played. {reason}")),
        }
    }
    lines
}

fn known(report: &Report) -> Vec<String> {
    let mut lines: Vec<String> = report.receipts.iter().flat_map(receipt).collect();
    lines.extend(report.about_brokers());
    let topics = report.about_topics();
    let more = topics.len().saturating_sub(10 * MAX_TOPICS);
    lines.extend(
        topics
            .take(10 * MAX_TOPICS)
            .chain((more > 0).then(|| format!("And {more} more topics."))),
    );
    for list in report.setting_lists() {
        lines.push(format!("{}:", list.owner));
        lines.extend(indented(list.settings.iter().map(|setting| {
            let source = setting.source.as_ref().map(|source| format!("  ({source})"));
            format!("{}={}{}", setting.name, setting.value, source.unwrap_or_default())
        })));
    }
    lines
}

/// Returns lines that say what the advisor read from an input file, or why it refused the file.
pub(super) fn receipt(receipt: &Receipt) -> Vec<String> {
    let name = receipt.file.as_deref().unwrap_or("standard input");
    let Some(refusal) = &receipt.refusal else {
        let read = format!("{name}: {}", receipt.sentences.join(" "));
        return [read]
            .into_iter()
            .chain(indented(receipt.cautions.iter().cloned()))
            .collect();
    };
    let command = refusal
        .command
        .as_ref()
        .map(|command| format!("The output of this would do: {command}"));
    [format!("{name} was not read. {}", refusal.reason)]
        .into_iter()
        .chain(indented(command))
        .collect()
}
