//! The design that a run has now.

use crate::Run;
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup};
use partitura_lesson::challenge::Challenge;

impl Run {
    /// The setup with what has changed up to this moment: live settings, new topics and groups, and more partitions
    /// and brokers. It has no script. It describes the system, and is not checked to be playable.
    pub fn design(&self) -> Setup {
        let mut design = self.world().setup().clone();
        design.commands.clear();
        for setting in Setting::all().filter(|setting| setting.is_live()) {
            for name in self.world().setup().names(setting.scope()) {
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
        }
        design.brokers = design.brokers.max(self.world().cluster_brokers().count() as u8);
        if self.scenario().challenge.is_some() {
            Challenge::restore_real_times(&mut design);
        }
        design
    }
}
