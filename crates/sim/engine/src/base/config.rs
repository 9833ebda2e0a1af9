//! Declares each setting once.

/// Declares a struct of settings, their defaults, and their entries in the catalogue.
///
/// ```text
/// /// How long a batch waits for more records. Longer means larger batches.
/// #[setting(620, linger.ms, Producers, millis(0, HOUR_MS))]
/// pub linger_us: Micros = 5_000,
/// ```
///
/// The doc comment is also the help text, on the page and in `docs/reference/settings.md`. The attribute has the sort order in
/// lists and links, the name (Kafka's, if there is one), the [area](crate::setup::Area) and the
/// [values](crate::setup::SettingKind). These options may follow, in this order:
///
/// - `live(n => Command::Rate(n))`: the command that changes the setting during a run;
/// - `then(function)`: runs after the field changes, to update what depends on it;
/// - `via(read, write)`: accessors for a field that does not store the value directly;
/// - `inherited(false)`: without a topic or group as prefix, the setting applies only to the first topic or group;
/// - `per_topic(field)`: the setting is a cluster default, which a topic overrides with that field of its own;
/// - `preset(function)`: returns the other settings that a value implies. They must come later in the sort order;
/// - `label("idempotent consumer")`: the name that the page shows. Exactly the settings that only the simulator has
///   need one;
/// - `section(Producers, 3)`: lists the setting in a [section](crate::setup::PanelSection) of the panel, at that row.
///   It can be repeated. Without it, the setting is among the others of its area;
/// - `share_groups(false)`: share groups ignore the setting, so a run that has only those gets a note.
///
/// The name also yields a constant, by which code refers to the setting: `Setting::LINGER_MS`.
///
/// Only `setup::setting::catalogue` reads the attribute, so names in it resolve in that module. It gets the entries
/// from the macro that is named after `as`. A field without the attribute cannot be set.
macro_rules! config {
    (
        $(#[$of_struct:meta])+
        pub struct $Config:ident as $lines:ident {
            $(
                $(#[doc = $about:literal])+
                $(#[setting($place:literal, $word:ident $(.$more:ident)*, $($setting:tt)+)])?
                pub $field:ident: $type:ty = $default:expr,
            )+
        }
    ) => {
        $(#[$of_struct])+
        pub struct $Config {
            $(
                $(#[doc = $about])+
                $(#[doc = concat!("\n`", stringify!($word), $(".", stringify!($more),)* "`")])?
                pub $field: $type,
            )+
        }

        impl Default for $Config {
            fn default() -> Self {
                Self { $($field: $default,)+ }
            }
        }

        macro_rules! $lines {
            ($part:tt) => {
                $(setting!($part $field [$($about)+] $($place, $word $($more)*, $($setting)+)?);)+
            };
            () => {
                pastey::paste!(&[$($(Setting::[<$word:upper $(_ $more:upper)*>],)?)+])
            };
        }
        pub(crate) use $lines;
    };
}
pub(crate) use config;

/// The part of a run that a setting or a command applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// The run as a whole.
    Run,
    /// One topic, with its producers.
    Topic,
    /// One consumer group, with its application.
    Group,
}

impl Scope {
    /// The scope's name in files and messages.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Run => "run",
            Self::Topic => "topic",
            Self::Group => "group",
        }
    }
}
