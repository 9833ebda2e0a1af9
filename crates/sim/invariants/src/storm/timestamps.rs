//! Right and wrong timestamps in a storm. Drawn from a random stream of its own, so that the rest of the storm does not
//! change.

use super::draw::StormRng;
use super::topics::set;
use partitura_engine::base::GroupIndex;
use partitura_engine::setup::Setup;

/// Percentage of storms in which applications set timestamps.
const PERCENT: u32 = 25;

/// Gives the producers of some topics wrong clocks or late records. Some of these topics get `LogAppendTime` or a limit
/// on the age of timestamps.
pub(super) fn add(setup: &mut Setup) {
    let mut draw = StormRng::named(setup.seed, "storm timestamps");
    if !draw.percent(PERCENT) {
        return;
    }
    for index in setup.topic_indexes() {
        if setup.topics[index].workload.rate.per_second == 0 || draw.percent(30) {
            continue;
        }
        let topic = setup.topics[index].name.clone();
        let has_windows = |group: GroupIndex| setup.groups[group].application.stream.window_us > 0;
        // `clock` draws from the first `kinds` of its five kinds of clock, of which only the first three are roughly
        // right. A window would drop records from 1970, but the check of the counts requires every record.
        let kinds = if setup.groups_of(index).any(has_windows) { 3 } else { 5 };
        let clocks = [clock(kinds, &mut draw), clock(kinds, &mut draw)];
        set(setup, &topic, "producer.clock", &clocks.join(","));
        set(setup, &topic, "late.percent", &draw.one_of(&[0, 0, 5, 50]));
        set(setup, &topic, "late.ms", &draw.between(100, 20_000));
        match draw.below(5) {
            0 => set(setup, &topic, "message.timestamp.type", &"LogAppendTime"),
            1 => set(
                setup,
                &topic,
                "message.timestamp.before.max.ms",
                &draw.between(1_000, 20_000),
            ),
            _ => {}
        }
    }
}

/// Draws a value of `producer.clock` from the first `kinds` of five kinds. The last two kinds are far off, such as
/// timestamps in seconds.
fn clock(kinds: u64, draw: &mut StormRng) -> String {
    match draw.between(1, kinds) {
        1 => "right".to_owned(),
        2 => format!("ahead:{}", draw.between(1, 60_000)),
        3 => format!("behind:{}", draw.between(1, 60_000)),
        4 => "seconds".to_owned(),
        _ => draw.one_of(&["ahead:3000000", "microseconds"]).to_owned(),
    }
}
