//! Title, caption, counter and picture of each step agree with each other.

use super::{SIZES, line, texts};
use crate::lesson::still::StepPictures;
use partitura_lesson::{BUILT_IN, CORE_LESSONS, Scenario, Step};

/// The words with which pictures, lines and counters name what they count.
const METRICS: [&str; 5] = ["lost", "wait", "twice", "deleted", "never"];

/// The numbers that a text gives for a metric: 3 in `3 lost`, and in `3 acknowledged records are lost`.
fn values_of(metric: &str, text: &str) -> Vec<u64> {
    // A thin space groups the digits of a number.
    let plain = text.replace(|letter: char| letter.is_whitespace() && letter != ' ', "");
    let words: Vec<&str> = plain.split(' ').collect();
    let named = (0..words.len()).filter(|index| words[*index].starts_with(metric));
    let is_count = |index: &usize| *index == 0 || !words[index - 1].eq_ignore_ascii_case("broker");
    let before = |index: usize| (index.saturating_sub(4)..index).rev().filter(is_count);
    named
        .filter_map(|index| before(index).find_map(|index| words[index].parse().ok()))
        .collect()
}

#[test]
fn the_value_of_a_metric_is_the_number_in_front_of_it() {
    let line = format!("P3 falls behind: {} records wait", partitura_format::grouped(1_786));
    assert_eq!(values_of("wait", &line), [1_786]);
    assert_eq!(values_of("lost", "With acks=1, 3 acknowledged records are lost"), [3]);
    assert_eq!(values_of("lost", "Broker 3 lost its disk"), [0; 0]);
}

/// The metrics for which the line or the title has another value than the counter. With `has_picture`, the picture
/// must also have the counter's value among its own.
fn disagreements(pictures: &StepPictures, has_picture: bool) -> Vec<String> {
    let Some((name, value)) = pictures.playback().metric() else {
        return Vec::new();
    };
    // A line counts the lag as records that wait.
    let name = name.to_lowercase().replace("lag", "wait");
    let line = line(pictures).map(|line| line.text);
    let mut wrong = Vec::new();
    for metric in METRICS.into_iter().filter(|metric| name.contains(metric)) {
        let [counted] = values_of(metric, &format!("{value} {metric}"))[..] else {
            continue;
        };
        let mut places = vec![Vec::from_iter(line.clone())];
        // A counter of the whole topic is the sum of what the picture has for each partition.
        if has_picture && metric != "wait" {
            places.push(texts(pictures, SIZES[1]));
        }
        for texts in places {
            let values: Vec<u64> = texts.iter().flat_map(|text| values_of(metric, text)).collect();
            if !values.is_empty() && !values.contains(&counted) && values.iter().sum::<u64>() != counted {
                wrong.push(format!(
                    "the counter says {counted} {metric}, and the screen {values:?}"
                ));
            }
        }
    }
    wrong
}

/// Plays a step, and reads the line in each frame, and the picture at the start, in the middle and at the end.
fn contradictions(pictures: &mut StepPictures, (index, step): (usize, &Step)) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut captions = Vec::<String>::new();
    let mut last_us = step.at_us;
    let mut next_permille = 0;
    pictures.watch(index, |pictures| {
        let playback = pictures.playback();
        if std::mem::replace(&mut last_us, playback.moment()) > playback.moment() {
            wrong.push("the clip goes back".to_owned());
        }
        if let Some((at_us, text)) = line(pictures).and_then(|line| Some((line.at_us?, line.text))) {
            let is_own = |shown: &partitura_lesson::ShownEvent| shown.caption.as_ref().is_none_or(|own| *own == text);
            if at_us < step.at_us || !step.shows.iter().any(is_own) {
                wrong.push(format!("“{text}” is no caption of this step"));
            }
            if captions.last() != Some(&text) {
                wrong.extend(captions.contains(&text).then(|| format!("“{text}” comes back")));
                captions.push(text);
            }
        }
        let has_picture = playback.clip_permille() >= next_permille;
        next_permille += 500 * u64::from(has_picture);
        wrong.extend(disagreements(pictures, has_picture));
    });
    // The title is about the end of the clip.
    if let Some((name, value)) = pictures.playback().metric() {
        for metric in METRICS
            .into_iter()
            .filter(|metric| name.to_lowercase().contains(metric))
        {
            let said = values_of(metric, &step.title);
            let counted = values_of(metric, &format!("{value} {metric}"));
            wrong.extend((!said.is_empty() && said != counted).then(|| format!("the title says {said:?} {metric}")));
        }
    }
    let written = step.shows.iter().filter_map(|shown| shown.caption.as_ref());
    let unseen = written.filter(|caption| !captions.contains(caption));
    wrong.extend(unseen.map(|caption| format!("“{caption}” is never shown")));
    wrong.dedup();
    wrong
}

fn check<'i>(lessons: impl IntoIterator<Item = &'i str>) {
    let mut wrong = Vec::new();
    for id in lessons {
        let lesson = Scenario::built_in(id).unwrap();
        let mut pictures = StepPictures::new(lesson.clone()).unwrap();
        for (index, step) in lesson.steps.iter().enumerate() {
            let found = contradictions(&mut pictures, (index, step));
            wrong.extend(found.iter().take(3).map(|what| format!("{id} {}: {what}", index + 1)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_step_of_a_core_lesson_contradicts_itself() {
    check(CORE_LESSONS.iter().copied());
}

mod sweep {
    use super::*;

    #[test]
    fn no_step_of_another_lesson_contradicts_itself() {
        check(
            BUILT_IN
                .iter()
                .map(|(id, _)| *id)
                .filter(|id| !CORE_LESSONS.contains(id)),
        );
    }
}

#[test]
fn a_failover_shows_one_change_at_a_time() {
    let mut pictures = StepPictures::new(Scenario::built_in("broker-dies").unwrap()).unwrap();
    // The caption, the leader, the size of the ISR, and the tenths of a second for which these are shown.
    let mut beats: Vec<((String, u8, usize), u32)> = Vec::new();
    pictures.watch(3, |pictures| {
        let playback = pictures.playback();
        let shown =
            crate::shown::ShownRun::from_playback(playback, partitura_run::Side::Left, true, &Default::default());
        let line = crate::status_line::StatusLine::from_playback(playback, partitura_run::Side::Left, &shown.symptoms);
        let Some(caption) = line.filter(|_| playback.run().hold().is_some() || playback.caption().is_some()) else {
            return;
        };
        let partition = &shown.view.partitions[0];
        let state = (caption.text, partition.leader.unwrap().0, partition.isr.len());
        match beats.last_mut() {
            Some((last, tenths)) if *last == state => *tenths += 1,
            _ => beats.push((state, 1)),
        }
    });
    let states = Vec::from_iter(beats.iter().map(|((text, leader, isr), _)| (&**text, *leader, *isr)));
    let expected = [
        ("The session of broker 3 runs out", 3, 3),
        ("Broker 3 leaves the ISR", 3, 2),
        ("The controller elects broker 1", 3, 2),
        ("Broker 1 becomes the leader", 1, 2),
        ("Writes resume", 1, 2),
    ];
    assert_eq!(states, expected);
    assert!(beats.iter().all(|(_, tenths)| *tenths >= 9), "{beats:?}");
}

#[test]
fn no_title_or_caption_says_what_would_happen() {
    for (id, _) in BUILT_IN {
        for step in Scenario::built_in(id).unwrap().steps {
            let captions = step.shows.iter().filter_map(|shown| shown.caption.as_ref());
            let labels = step.highlight.iter().filter_map(|pointer| pointer.label.as_ref());
            let mut all = captions.chain(labels).chain([&step.title]);
            assert_eq!(all.find(|text| text.contains("would")), None, "{id}");
        }
    }
}
