//! Typed indices into the object lists of a simulation.

/// Declares an index type for each name.
macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident;)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[derive(serde::Serialize, serde::Deserialize)]
        pub struct $name(pub(crate) u32);

        impl $name {
            /// An ID that matches no object, for commands that refer to a missing one.
            pub const UNKNOWN: $name = $name(u32::MAX);

            /// Returns the ID of the object at `index` in creation order, counting from 0.
            #[must_use]
            pub const fn from_index(index: u32) -> $name {
                $name(index)
            }

            /// Returns the object's position in creation order, counting from 0.
            #[must_use]
            pub const fn index(self) -> usize {
                self.0 as usize
            }
        }
    )*};
}

pub(crate) use ids;
