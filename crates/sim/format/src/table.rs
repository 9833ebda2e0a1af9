//! The `table!` macro, which declares an enum together with a label or other data for each variant.

/// Declares an enum with a row of data for each variant. `ALL` lists the variants in order, and `row` returns the data.
///
/// Without a type for the row, each row is the name that users see, and `name` returns it.
#[macro_export]
macro_rules! table {
    ($(#[$meta:meta])* $vis:vis enum $name:ident { $($(#[$doc:meta])* $variant:ident = $text:literal,)* }) => {
        $crate::table! {
            $(#[$meta])* $vis enum $name: &'static str { $($(#[$doc])* $variant = $text,)* }
        }

        impl $name {
            /// The name that users see.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $text,)*
                }
            }
        }
    };
    ($(#[$meta:meta])* $vis:vis enum $name:ident: $row:ty { $($(#[$doc:meta])* $variant:ident = $data:expr,)* }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        $vis enum $name {
            $($(#[$doc])* $variant,)*
        }

        #[allow(dead_code)] // Not every table is listed.
        impl $name {
            /// All variants, in the order of their declaration.
            pub const ALL: [Self; [$(stringify!($variant)),*].len()] = [$(Self::$variant),*];

            /// The data that is declared with this variant.
            pub fn row(self) -> $row {
                match self {
                    $(Self::$variant => $data,)*
                }
            }
        }
    };
}
