//! The dependencies between the modules of a crate, read from its sources.

use crate::Outcome;
use crate::source::{self, Source};
use std::collections::{BTreeMap, BTreeSet};

/// Modules that only group others. Each module inside them counts by itself.
const GROUPS: [&str; 9] = [
    "apps", "client", "server", "views", "plan", "time", "controls", "derived", "headless",
];

/// The dependencies between the top-level modules of a crate, without those of tests.
#[derive(Debug, Default)]
pub(crate) struct Modules {
    uses: BTreeMap<String, BTreeSet<String>>,
}

impl Modules {
    /// Reads the crate whose sources are in `folder`.
    pub(crate) fn read(folder: &str) -> Outcome<Self> {
        let sources = source::all()?;
        Ok(Self::of(sources.iter().filter_map(|source| {
            Some((source.path.strip_prefix(folder)?.trim_start_matches('/'), source))
        })))
    }

    /// Finds the modules that each module uses, by the `crate::` paths in its code. Each source comes with its path
    /// inside the crate's source folder.
    fn of<'s>(sources: impl Iterator<Item = (&'s str, &'s Source)> + Clone) -> Self {
        let module_of = |path: &str| module_name(path.trim_end_matches(".rs").split('/'));
        // The crate root is not a module here. Nor is the `mod.rs` of a group: a folder such as `client`, whose modules
        // count separately.
        let roots = ["lib", "main"];
        let mut uses: BTreeMap<String, BTreeSet<String>> = sources
            .clone()
            .map(|(path, _)| (module_of(path), BTreeSet::new()))
            .filter(|(module, _)| !roots.contains(&module.as_str()) && !module.ends_with("::mod"))
            .collect();

        let names: BTreeSet<String> = uses.keys().cloned().collect();
        for (path, source) in sources.filter(|(_, source)| !source.is_test()) {
            let module = module_of(path);
            let Some(used) = uses.get_mut(&module) else { continue };
            // A path such as `client::Item` names no module, but an item in the `mod.rs` of a group, so it counts as a
            // use of the group. An item of the crate root is ignored.
            let known = |name: String| {
                if names.contains(&name) {
                    Some(name)
                } else {
                    name.split_once("::").map(|(group, _)| group.to_owned())
                }
            };
            used.extend(
                named_after(&source.code(), "crate::")
                    .filter_map(known)
                    .filter(|name| *name != module),
            );
        }
        Self { uses }
    }

    /// Returns the dependency cycles: groups of modules that depend on each other, directly or transitively. Each
    /// module is in at most one group.
    pub(crate) fn cycles(&self) -> Vec<BTreeSet<&str>> {
        let mut cycles: Vec<BTreeSet<&str>> = Vec::new();
        for module in self.uses.keys() {
            let reached = self.reached_from(module);
            let cycle: BTreeSet<&str> = reached
                .into_iter()
                .filter(|other| self.reached_from(other).contains(module.as_str()))
                .collect();
            if !cycle.is_empty() && !cycles.contains(&cycle) {
                cycles.push(cycle);
            }
        }
        cycles
    }

    fn reached_from(&self, module: &str) -> BTreeSet<&str> {
        let mut reached = BTreeSet::new();
        let mut next = vec![module];
        while let Some(module) = next.pop() {
            for used in self.uses.get(module).into_iter().flatten() {
                if reached.insert(used.as_str()) {
                    next.push(used);
                }
            }
        }
        reached
    }
}

/// Returns the first name of each path that begins with `root`, also inside braces: `a` and `b` for `use crate::{a::X,
/// b};`.
fn named_after<'c>(code: &'c str, root: &'c str) -> impl Iterator<Item = String> + 'c {
    code.match_indices(root).flat_map(move |(at, _)| {
        let rest = &code[at + root.len()..];
        let Some(list) = rest.strip_prefix('{') else {
            return vec![first_name(rest)];
        };
        // Only the commas of the outermost list separate paths that begin with `root`.
        let mut depth = 0_u32;
        let mut names = vec![first_name(list)];
        for (at, character) in list.char_indices() {
            match character {
                '{' => depth += 1,
                '}' if depth == 0 => break,
                '}' => depth -= 1,
                ',' if depth == 0 => names.push(first_name(list[at + 1..].trim_start())),
                _ => {}
            }
        }
        names
    })
}

/// The module that a path in the code begins with.
fn first_name(path: &str) -> String {
    let end = path.find(|c: char| !c.is_alphanumeric() && !"_:".contains(c));
    module_name(path[..end.unwrap_or(path.len())].split("::"))
}

/// The first part of a path, or the first two if it is in one of the [`GROUPS`].
fn module_name<'p>(mut parts: impl Iterator<Item = &'p str>) -> String {
    match (parts.next().unwrap_or_default(), parts.next()) {
        (group, Some(inner)) if GROUPS.contains(&group) => format!("{group}::{inner}"),
        (first, _) => first.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_modules_of_the_large_crates_have_no_cycles() {
        for folder in [
            "crates/sim/engine/src",
            "crates/sim/run/src",
            "crates/view/scene/src",
            "src",
        ] {
            let modules = Modules::read(folder).unwrap();
            assert!(modules.uses.len() > 10, "{folder}");
            assert_eq!(modules.cycles(), [], "{folder}");
        }
    }

    #[test]
    fn no_view_uses_another() {
        let modules = Modules::read("crates/view/scene/src").unwrap();
        let is_view = |module: &&String| module.starts_with("views::") && *module != "views::table";
        let views: Vec<&String> = modules.uses.keys().filter(is_view).collect();
        assert!(views.len() > 10);
        for view in views {
            assert_eq!(modules.uses[view].iter().find(is_view), None, "{view}");
        }
    }

    fn modules(files: &[(&str, &str)]) -> Modules {
        let sources: Vec<Source> = files.iter().map(|(path, text)| Source::new(path, text)).collect();
        Modules::of(sources.iter().map(|source| (source.path.as_str(), source)))
    }

    /// The crate `partitura_component` says why.
    #[test]
    fn no_component_of_the_app_can_be_empty() {
        let may_be_empty = |code: &str| {
            let is_plain = code.contains("#[component") || code.contains("function_component");
            let views = code.split("fn view(&self, ctx: &Context<Self>)").skip(1);
            let mut bodies = views.filter_map(|rest| rest.split("\n    }").next());
            is_plain || bodies.any(|body| body.contains("return Html::default()"))
        };
        let mut sources = source::all().unwrap();
        sources.retain(|source| source.path.starts_with("src/") && may_be_empty(&source.code()));
        assert_eq!(Vec::from_iter(sources.iter().map(|source| &source.path)), [""; 0]);
    }

    #[test]
    fn modules_that_use_each_other_form_a_cycle() {
        let modules = modules(&[
            ("a/mod.rs", "use crate::{b::{X, Y}, c};"),
            ("b.rs", "fn f() { crate::c::g() }"),
            ("c/deep.rs", "// crate::d\nuse crate::a::Z;"),
            ("d.rs", "use crate::a;"),
        ]);
        assert_eq!(modules.cycles(), [BTreeSet::from(["a", "b", "c"])]);
    }

    #[test]
    fn the_modules_inside_a_group_count_by_themselves() {
        let modules = modules(&[
            ("server/mod.rs", "mod a;\nmod b;"),
            ("server/a/deep.rs", "use crate::server::b::{X, Y};"),
            ("server/b.rs", ""),
        ]);
        assert_eq!(Vec::from_iter(&modules.uses["server::a"]), ["server::b"]);
    }

    #[test]
    fn uses_in_tests_do_not_count() {
        let modules = modules(&[
            ("a.rs", "#[cfg(test)]\nmod tests {\n    use crate::b;\n}\n"),
            ("a/tests.rs", "use crate::b;"),
            ("b.rs", "use crate::a;"),
        ]);
        assert!(modules.cycles().is_empty());
    }
}
