#include "server/log/event_log.hpp"

#include <sawt/detail/first_entries.hpp>

#include <algorithm>
#include <map>
#include <mutex>
#include <new>

namespace sawt::log {

namespace {

namespace errc = boost::system::errc;

// A log that is gone with its process: for tests and simulations, where it stands for the durable ones and keeps their
// contract.
class memory_log final : public event_log {
public:
    boost::system::result<stored_entry> found(
        const workshop_record& record, const workshop_made& what, utc_seconds at) override {
        const std::scoped_lock lock(mutex_);
        if (logs_.contains(record.code)) return errc::make_error_code(errc::file_exists);
        try {
            stored_entry first = stored({1, at, what});
            one_log& into = logs_[record.code];
            into.entries.push_back(first);
            into.firsts.add({});
            records_.push_back(record);
            return first;
        } catch (const std::bad_alloc&) {
            return errc::make_error_code(errc::not_enough_memory);
        } catch (const std::exception&) {  // an agenda that is not JSON
            return errc::make_error_code(errc::invalid_argument);
        }
    }

    boost::system::result<void> change_secrets(
        const std::string& workshop, const std::function<std::string(const std::string&)>& change) override {
        const std::scoped_lock lock(mutex_);
        const auto known = std::ranges::find(records_, workshop, &workshop_record::code);
        if (known == records_.end()) return errc::make_error_code(errc::no_such_file_or_directory);
        try {
            known->secrets = change(known->secrets);
            return {};
        } catch (const std::bad_alloc&) {
            return errc::make_error_code(errc::not_enough_memory);
        }
    }

    boost::system::result<std::vector<placed>> append(std::span<const proposal> batch) override {
        const std::scoped_lock lock(mutex_);
        for (const auto& p : batch)
            if (!logs_.contains(p.workshop)) return errc::make_error_code(errc::no_such_file_or_directory);
        std::vector<placed> places;
        places.reserve(batch.size());
        try {
            for (const auto& p : batch) places.push_back(place(p));
        } catch (const std::bad_alloc&) {
            take_back(batch, places);
            return errc::make_error_code(errc::not_enough_memory);
        } catch (const std::exception&) {  // an event that has no text form
            take_back(batch, places);
            return errc::make_error_code(errc::invalid_argument);
        }
        return places;
    }

    boost::system::result<std::vector<workshop_record>> workshops() const override {
        const std::scoped_lock lock(mutex_);
        std::vector<workshop_record> all = records_;
        for (workshop_record& one : all) one.last = logs_.at(one.code).entries.size();
        return all;
    }

    boost::system::error_code take_out(const std::string& workshop) override {
        const std::scoped_lock lock(mutex_);
        if (logs_.erase(workshop) == 0) return errc::make_error_code(errc::no_such_file_or_directory);
        std::erase_if(records_, [&](const workshop_record& one) { return one.code == workshop; });
        return {};
    }

    boost::system::error_code import_workshop(const workshop_import& from) override {
        return from.finish([&] { return store(from); });
    }

    boost::system::error_code store(const workshop_import& from) {
        const std::scoped_lock lock(mutex_);
        const auto record = std::ranges::find(records_, from.code, &workshop_record::code);
        if (record != records_.end() && record->secrets != from.secrets_before)
            return errc::make_error_code(errc::file_exists);
        const auto known = logs_.find(from.code);
        one_log grown = known == logs_.end() ? one_log{} : known->second;
        if (grown.entries.size() != from.after) return errc::make_error_code(errc::file_exists);
        auto failed = from.entries([&](const stored_entry& one) {
            const auto read = read_entry(one.line);
            const once_digest once = read.index() == 0 ? once_of(std::get<entry>(read).what) : once_digest{};
            grown.entries.push_back(one);
            grown.firsts.add(grown.firsts.find(once) ? once_digest{} : once);
        });
        if (!failed)
            failed = from.blobs([&](const std::string& name, const std::optional<std::string>& bytes) {
                grown.blobs.erase(name);
                if (bytes) grown.blobs[name] = *bytes;
            });
        if (failed) return failed;
        if (known == logs_.end()) records_.push_back({from.code, ""});
        std::ranges::find(records_, from.code, &workshop_record::code)->secrets = from.secrets;
        logs_[from.code] = std::move(grown);
        return {};
    }

    boost::system::result<std::uint64_t> follow(const std::string& workshop, entry_number from, std::uint64_t most,
        const std::function<void(stored_entry&&)>& give) const override {
        std::vector<stored_entry> read;  // given without the lock, so that a slow reader stops nobody
        {
            const std::scoped_lock lock(mutex_);
            const auto found = logs_.find(workshop);
            if (found == logs_.end()) return 0;
            const auto& entries = found->second.entries;
            const std::uint64_t skipped = std::min<std::uint64_t>(from > 0 ? from - 1 : 0, entries.size());
            const auto first = entries.begin() + static_cast<std::ptrdiff_t>(skipped);
            read.assign(
                first, first + static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(most, entries.size() - skipped)));
        }
        for (auto& e : read) give(std::move(e));
        return read.size();
    }

    boost::system::result<void> change_blob(
        const std::string& workshop, const std::string& name, const blob_change& change) override {
        const std::scoped_lock lock(mutex_);
        auto state = state_of(workshop, name);
        if (!state) return state.error();
        change(*state);
        auto& blobs = logs_.at(workshop).blobs;
        if (state->bytes)
            blobs[name] = *std::move(state->bytes);
        else
            blobs.erase(name);
        std::ranges::find(records_, workshop, &workshop_record::code)->secrets = std::move(state->secrets);
        return {};
    }

    boost::system::result<blob_state> get_blob(const std::string& workshop, const std::string& name) const override {
        const std::scoped_lock lock(mutex_);
        return state_of(workshop, name);
    }

    boost::system::result<std::vector<blob_info>> list_blobs(const std::string& workshop) const override {
        const std::scoped_lock lock(mutex_);
        std::vector<blob_info> all;
        if (const auto found = logs_.find(workshop); found != logs_.end())
            for (const auto& [name, bytes] : found->second.blobs) all.push_back({name, bytes.size()});
        return all;
    }

    boost::system::result<std::string> directory() const override {
        const std::scoped_lock lock(mutex_);
        return directory_;
    }

    boost::system::result<void> change_directory(
        const std::function<std::string(const std::string&)>& change) override {
        const std::scoped_lock lock(mutex_);
        directory_ = change(directory_);
        return {};
    }

private:
    static constexpr std::size_t line_bytes = 320;  // of most ballots

    struct one_log {
        std::vector<stored_entry> entries;
        first_entries firsts;
        std::map<std::string, std::string> blobs;
    };

    boost::system::result<blob_state> state_of(const std::string& workshop, const std::string& name) const {
        const auto known = std::ranges::find(records_, workshop, &workshop_record::code);
        if (known == records_.end()) return errc::make_error_code(errc::no_such_file_or_directory);
        const auto& blobs = logs_.at(workshop).blobs;
        const auto found = blobs.find(name);
        return blob_state{known->secrets, found == blobs.end() ? std::nullopt : std::optional(found->second)};
    }

    static stored_entry stored(const entry& e) {
        std::string line = to_line(e);
        const hash leaf = leaf_hash(line);
        return {e.number, leaf, std::move(line)};
    }

    placed place(const proposal& p) {
        one_log& into = logs_.find(p.workshop)->second;
        if (const auto first = into.firsts.find(p.what->once()))
            return {{*first, into.entries[*first - 1].leaf}, true, p.at, p.what};
        std::string line;
        line.reserve(line_bytes);
        append_line(line, into.entries.size() + 1, p.at, p.what->what());
        const hash leaf = leaf_hash(line);
        into.entries.push_back({into.entries.size() + 1, leaf, std::move(line)});
        try {
            into.firsts.add(p.what->once());
        } catch (...) {
            into.entries.pop_back();
            throw;
        }
        return {{into.entries.size(), leaf}, false, p.at, p.what};
    }

    void take_back(std::span<const proposal> batch, const std::vector<placed>& places) {
        for (std::size_t i = places.size(); i-- > 0;) {
            if (places[i].repeated) continue;
            one_log& from = logs_.find(batch[i].workshop)->second;
            from.entries.pop_back();
            from.firsts.take_back();
        }
    }

    mutable std::mutex mutex_;
    std::map<std::string, one_log> logs_;
    std::vector<workshop_record> records_;
    std::string directory_;
};

}  // namespace

std::unique_ptr<event_log> make_memory_log() { return std::make_unique<memory_log>(); }

}  // namespace sawt::log
