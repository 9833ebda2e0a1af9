//! Profiles: the named variants of an application's settings.

use std::collections::BTreeSet;

/// The profile that is active while no other is.
pub(crate) const DEFAULT_PROFILE: &str = "default";
/// The profile names that mean production. Only whole names match, so `nonprod` and `preprod` do not.
const PRODUCTION: [&str; 4] = ["prod", "production", "prd", "live"];
/// The maximum length of a profile expression, in bytes. This also bounds its nesting depth.
const LONGEST_EXPRESSION: usize = 200;

/// The condition on the active profiles under which a section of a file applies, as in Spring's `Profiles.of`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ProfileExpression {
    Name(String),
    Not(Box<ProfileExpression>),
    All(Vec<ProfileExpression>),
    Any(Vec<ProfileExpression>),
}

/// A file's rules for which profiles are active.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ProfileRules {
    /// `spring.profiles.active`.
    pub active: Vec<String>,
    /// `spring.profiles.include`.
    pub included: Vec<String>,
    /// `spring.profiles.default`.
    pub default: Vec<String>,
    /// Profile groups, as pairs of a profile and another profile that it activates.
    pub groups: Vec<(String, String)>,
    /// All profiles for which the file has a section.
    pub mentioned: BTreeSet<String>,
}

impl ProfileExpression {
    /// Parses an expression such as `prod & (eu | !us)`. A comma means `|`. `None` if the text is malformed or too
    /// long, or has a name that `is_name` rejects.
    pub(crate) fn parse(text: &str, is_name: fn(&str) -> bool) -> Option<Self> {
        if text.len() > LONGEST_EXPRESSION {
            return None;
        }
        let text = text.trim();
        for operator in [',', '|', '&'] {
            let mut depth = 0;
            let parts = text.split(|letter| {
                depth += i32::from(letter == '(') - i32::from(letter == ')');
                letter == operator && depth == 0
            });
            let parts: Vec<&str> = parts.collect();
            if parts.len() > 1 {
                let parts = parts
                    .iter()
                    .map(|part| Self::parse(part, is_name))
                    .collect::<Option<_>>()?;
                return Some(if operator == '&' {
                    Self::All(parts)
                } else {
                    Self::Any(parts)
                });
            }
        }
        if let Some(rest) = text.strip_prefix('!') {
            return Some(Self::Not(Box::new(Self::parse(rest, is_name)?)));
        }
        match text.strip_prefix('(') {
            Some(rest) => Self::parse(rest.strip_suffix(')')?, is_name),
            None => is_name(text).then(|| Self::Name(text.to_owned())),
        }
    }

    pub(crate) fn holds(&self, active: &BTreeSet<String>) -> bool {
        match self {
            Self::Name(name) => active.contains(name),
            Self::Not(inner) => !inner.holds(active),
            Self::All(parts) => parts.iter().all(|part| part.holds(active)),
            Self::Any(parts) => parts.iter().any(|part| part.holds(active)),
        }
    }

    pub(crate) fn names(&self) -> Vec<String> {
        match self {
            Self::Name(name) => vec![name.clone()],
            Self::Not(inner) => inner.names(),
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::names).collect(),
        }
    }
}

impl ProfileRules {
    /// Adds the rules of a file that has a higher precedence.
    pub(crate) fn merge(&mut self, later: &Self) {
        for (known, later) in [(&mut self.active, &later.active), (&mut self.default, &later.default)] {
            if !later.is_empty() {
                known.clone_from(later);
            }
        }
        self.included.extend_from_slice(&later.included);
        self.groups.extend_from_slice(&later.groups);
        self.mentioned.extend(later.mentioned.iter().cloned());
    }

    /// Returns the profiles to use until the user chooses: the active ones, else production, else the default. Commas
    /// separate several profiles.
    pub(crate) fn first_choice(&self) -> String {
        if !self.active.is_empty() {
            return self.active.join(",");
        }
        let is_production = |name: &String| PRODUCTION.iter().any(|word| name.eq_ignore_ascii_case(word));
        let production = self.names().find(is_production);
        production.unwrap_or_else(|| DEFAULT_PROFILE.to_owned())
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = String> {
        let groups = self.groups.iter().map(|(group, _)| group);
        self.mentioned.iter().chain(groups).cloned()
    }

    /// All profiles that are active with this choice.
    pub(crate) fn activated_by(&self, choice: &str) -> BTreeSet<String> {
        let chosen = choice.split(',').filter(|name| *name != DEFAULT_PROFILE);
        let mut waiting: Vec<&str> = chosen.chain(self.included.iter().map(String::as_str)).collect();
        if waiting.is_empty() {
            waiting.extend(self.default.iter().map(String::as_str));
        }
        if waiting.is_empty() {
            waiting.push(DEFAULT_PROFILE);
        }
        let mut active = BTreeSet::new();
        while let Some(name) = waiting.pop() {
            if active.insert(name.to_owned()) {
                let members = self.groups.iter().filter(|(group, _)| group == name);
                waiting.extend(members.map(|(_, member)| member.as_str()));
            }
        }
        active
    }
}
