//! Converts the engine's errors into their messages.

/// Implements `From<$error> for String`, so that `?` works in functions whose errors are only shown to a person.
macro_rules! into_message {
    ($($error:ty),+) => {$(
        impl From<$error> for String {
            fn from(error: $error) -> Self {
                error.to_string()
            }
        }
    )+};
}

pub(crate) use into_message;
