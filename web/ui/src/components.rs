//! Components shared by the figures. Each has a single purpose, and none contains simulation rules.

mod announcer;
mod brand;
mod button;
mod choice;
mod disk;
mod file_disk;
mod hint_or_takeaway;
mod icon;
mod node;
mod pods;
mod prerendered;
mod switch;
mod toolbar;
mod verdict;
mod wire;

pub use announcer::Announcer;
pub use brand::Brand;
pub use button::Button;
pub use choice::{Choice, ChoiceOption};
pub use disk::Disk;
pub use file_disk::{File, FileDisk, Writer};
pub use hint_or_takeaway::HintOrTakeaway;
pub use icon::{Icon, Shape};
pub use node::NodeCard;
pub use pods::{PodPicture, PodState, Pods};
pub use prerendered::Prerendered;
pub use switch::Switch;
pub use toolbar::{Toolbar, Tools};
pub use verdict::{Verdict, VerdictProps};
pub use wire::Wire;
