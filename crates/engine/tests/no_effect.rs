//! Actions that can change nothing are reported, with the reason.

use crate::played::play;

#[test]
fn an_action_that_ends_no_fault_is_listed() {
    let endings = [
        (3_000, "heal"),
        (3_000, "catch-up"),
        (3_000, "slow-disk:b1:off"),
        (3_000, "redrive:all"),
    ];
    assert_eq!(play(1, &[], &endings, 4_000).actions_without_effect(), 4);

    let faults = [
        (2_000, "cut:b2:b3"),
        (2_000, "fall-behind:0:b2"),
        (2_000, "slow-disk:b1:5000"),
    ];
    // Only dead letters give the redrive an effect. The tests of the command line cover that.
    let world = play(1, &[], &[&faults[..], &endings[..3]].concat(), 4_000);
    assert_eq!(world.not_done(), []);
}
