//! The current design of a run: its setup with all changes so far.

use crate::Run;
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup};
use partitura_lesson::challenge::Challenge;

impl Run {
    /// Returns the setup with all changes up to now: live settings, new topics and groups, and added partitions and
    /// brokers. The result has no scripted commands. It describes the system, and is not validated for playing.
    pub fn design(&self) -> Setup {
        let mut design = self.world().setup().clone();
        design.commands.clear();
        for setting in Setting::all().filter(|setting| setting.is_live()) {
            for name in self.world().setup().names(setting.scope()) {
                // `of` is the topic or group that the value is for. A setting of the whole run has none.
                let of = (setting.scope() != Scope::Run).then(|| name.to_owned());
                let scoped = ScopedSetting { setting, of };
                let value = self.value_of(&scoped);
                if value != scoped.read(&design) {
                    let applied = scoped.apply(&value, &mut design);
                    debug_assert_eq!(applied, Ok(()), "the run has this value already");
                }
            }
        }
        for (topic, focus) in design.topics.iter_mut().zip(self.world().topics()) {
            topic.partitions = topic.partitions.max(focus.partition_count());
            topic.is_deleted = focus.is_deleted();
        }
        design.brokers = design.brokers.max(self.world().cluster_brokers().count() as u8);
        // A challenge shortens some time settings. The design has Kafka's defaults for them.
        if self.scenario().challenge.is_some() {
            Challenge::restore_real_times(&mut design);
        }
        design
    }
}
