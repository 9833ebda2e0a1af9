//! Actions that can change nothing are reported, with the reason.

use crate::fixtures::one_partition;
use partitura_engine::base::SECOND;

#[test]
fn an_action_that_ends_no_fault_is_listed() {
    let endings = [
        (3 * SECOND, "heal"),
        (3 * SECOND, "catch-up"),
        (3 * SECOND, "slow-disk:b1:off"),
        (3 * SECOND, "redrive:all"),
    ];
    assert_eq!(
        one_partition(1)
            .actions(&endings)
            .play(4 * SECOND)
            .actions_without_effect(),
        4
    );

    let faults = [
        (2 * SECOND, "cut:b2:b3"),
        (2 * SECOND, "fall-behind:0:b2"),
        (2 * SECOND, "slow-disk:b1:5000"),
    ];
    // Only dead letters give the redrive an effect. The tests of the command line cover that.
    let world = one_partition(1)
        .actions(&[&faults[..], &endings[..3]].concat())
        .play(4 * SECOND);
    assert_eq!(world.not_done(), []);
}
