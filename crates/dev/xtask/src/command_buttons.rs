//! Tests that the page offers each command for which the table of commands has a button.

use crate::source::{self, Source};

const TABLE: &str = "crates/sim/engine/src/command/table.rs";

/// Returns the variants whose entries, which begin like `6 SlowDisk {`, have a `button`.
fn with_button(table: &str) -> Vec<&str> {
    let mut variants = Vec::new();
    let mut variant = "";
    for line in table.lines() {
        let mut words = line.split([' ', '(']).filter(|word| !word.is_empty());
        match (words.next(), words.next()) {
            (Some(id), Some(name)) if id.parse::<u8>().is_ok() => variant = name,
            (Some("button"), _) if !variant.is_empty() => variants.push(variant),
            _ => {}
        }
    }
    variants.dedup();
    variants
}

#[test]
fn each_command_with_a_button_is_in_a_menu() {
    let sources = source::all().unwrap();
    let table = sources.iter().find(|source| source.path == TABLE).unwrap();
    let mut variants = with_button(&table.text);
    assert!(variants.contains(&"SlowDisk"), "the entries are not found");

    let is_menu = |source: &&Source| source.path.starts_with("crates/view/scene/src/menu/") && !source.is_test();
    let menus: String = sources.iter().filter(is_menu).map(Source::code).collect();
    variants.retain(|variant| !menus.contains(&format!("Command::{variant}")));
    assert_eq!(variants, [""; 0], "add an entry in crates/view/scene/src/menu");
}
