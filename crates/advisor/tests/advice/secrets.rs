//! No secret reaches a sentence, a link or an export.

use crate::{answer, file, prove, session};
use partitura_advisor::question::{Question, topic_link};
use partitura_advisor::{Report, compose_file};
use partitura_run::link::Link;

/// All that a person can see or take away, with the links unpacked.
fn all_texts(report: &Report) -> String {
    let verdicts: Vec<_> = report.risks.iter().map(|risk| prove(report, risk)).collect();
    let topic = report.topic().unwrap();
    let answers: Vec<_> = Question::all(report, topic)
        .iter()
        .map(|question| answer(report, question))
        .collect();
    let advice = crate::lag::advice(report);
    let of_remedies = advice
        .iter()
        .flat_map(|advice| &advice.remedies)
        .flat_map(|remedy| &remedy.runs);
    let links = verdicts
        .iter()
        .map(|verdict| verdict.link.clone())
        .chain(answers.iter().map(|answer| answer.link.clone()));
    let links: Vec<_> = links
        .flatten()
        .chain(of_remedies.map(|run| run.link.clone()))
        .chain(topic_link(report, &topic.name))
        .map(|link| Link::parse(&link).0)
        .collect();
    let json = report.to_json(&verdicts, &advice);
    let compose = compose_file(report, topic);
    format!(
        "{json} {compose} {answers:?} {links:?} {:?} {:?}",
        report.setting_lists(),
        report.about_runs(topic)
    )
}

#[test]
fn keys_and_unread_lines_are_never_quoted() {
    let describe = file("pastes/healthy.txt") + "export TOKEN MADEUP-1\nMADEUP-alone\n";
    let texts = [
        &describe,
        &file("pastes/api-keys.json"),
        "MADEUP-2",
        "acks=MADEUP-3\nsasl.password=MADEUP-4",
    ];
    let all = all_texts(&session(&texts).report());
    assert!(
        all.contains("one key alone") && all.contains("Lines 5 and 6 were not read"),
        "{all}"
    );
    assert!(!all.contains("MADEUP"), "{all}");
}

#[test]
fn the_harbour_gives_no_password_no_host_and_no_client() {
    let names = [
        "topics-describe-one.txt",
        "group-describe-1.txt",
        "group-describe-2-after-60s.txt",
        "quorum-status.txt",
        "configs-describe.txt",
        "docker-compose.yml",
        "server.properties",
        "billing-producer.properties",
        "application.yml",
        "scan-keys.csv",
    ];
    let texts = names.map(|name| file(&format!("harbour/{name}")));
    let all = all_texts(&crate::report(&texts.each_ref().map(String::as_str)));
    for secret in [
        "not-a-real-password",
        "KAFKA_PASSWORD",
        "harbour.example",
        "10.40.",
        "consumer-tracking",
        "scan-gateway",
        "HUB-",
        "DEP-",
    ] {
        assert!(texts.concat().contains(secret) && !all.contains(secret), "{secret}");
    }
}
